import { connect } from 'node:net';

/** A spare runner is started with a socket in place of a folder. */
export const SOCKET_ENDING = '.sock';

/** The folder of a request, and how to tell the agent that the request is taken. */
export interface Given {
  readonly folder: string;
  readonly taken: () => void;
}

/** Waits until the agent names the folder of a request. Gives nothing where the agent hangs up, or no longer listens. */
export function standBy(path: string): Promise<Given | undefined> {
  const socket = connect(path).setEncoding('utf8');
  let text = '';
  return new Promise((resolve) => {
    socket.on('data', (more: string) => {
      text += more;
      if (!text.endsWith('\n')) return;
      // Where the request cannot be taken, the runner ends, and that closes the connection.
      socket.unref();
      resolve({ folder: text.slice(0, -1), taken: () => socket.destroy() });
    });
    socket.on('error', () => {}).once('close', () => resolve(undefined));
  });
}
