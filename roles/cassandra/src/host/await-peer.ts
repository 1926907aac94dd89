import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { messageOf, type ProgramContext, ProgramError } from '@rolecall/roles/program';

type Close = () => void;

export interface Network {
  listen(address: string, port: number, onConnection: (from: string) => void): Promise<Close>;
  /** Starts to connect, and ignores the outcome. */
  dial(from: string, to: string, port: number): Close;
}

const systemNetwork: Network = {
  async listen(address, port, onConnection) {
    const server = createServer({ pauseOnConnect: true }, (socket) => {
      if (socket.remoteAddress !== undefined) onConnection(socket.remoteAddress);
      socket.destroy();
    });
    await once(server.listen(port, address), 'listening');
    return () => server.close();
  },
  dial(localAddress, host, port) {
    const socket = connect({ localAddress, host, port }).on('error', () => undefined);
    return () => socket.destroy();
  },
};

/**
 * `cassandra-await-peer`: succeeds once one of the peers connects to an internode port.
 *
 * A running Cassandra keeps connecting to the members that it sees as down, and never to a host that it has replaced. Members
 * that are waiting here do the same for each other. A connection therefore shows that a peer still counts this member,
 * without a login and without another port in the firewall. Nothing is read from it.
 */
export async function awaitPeer({ args, clock }: ProgramContext, network = systemNetwork): Promise<boolean> {
  const [own = '', portList = '', seconds = '', ...peers] = args;
  if (own === '' || !/^\d+(,\d+)*$/.test(portList) || !/^\d+$/.test(seconds))
    throw new ProgramError('usage: cassandra-await-peer OWN_ADDRESS PORT[,PORT] SECONDS PEER_ADDRESS…');
  const ports = portList.split(',').map(Number);
  let isConfirmed = false;
  const onConnection = (from: string): void => {
    isConfirmed ||= peers.includes(from);
  };
  const listen = (port: number) =>
    network.listen(own, port, onConnection).catch((error: unknown) => {
      throw new ProgramError(`cassandra-await-peer: cannot listen on ${own} port ${port}: ${messageOf(error)}`);
    });
  const listeners: Close[] = [];
  try {
    for (const port of ports) listeners.push(await listen(port));
    for (let round = 0; round < Number(seconds); round++) {
      // Dial once more after the confirmation, because the peer that connected may be waiting too.
      const isLastRound = isConfirmed;
      const connections = peers.flatMap((peer) => ports.map((port) => network.dial(own, peer, port)));
      await clock.sleep('1s');
      for (const close of connections) close();
      if (isLastRound) break;
    }
    return isConfirmed;
  } finally {
    for (const close of listeners) close();
  }
}
