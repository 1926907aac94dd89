import type { Output } from '@rolecall/protocol';
import { sizeText } from '@rolecall/protocol/byte-size';
import { Ago } from '../../parts/ago.tsx';
import { Card, Properties } from '../../parts/card.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { urlOf } from '../../parts/text.ts';
import { durationOf } from '../../parts/time.ts';
import { CertificateEnd } from '../hosts/certificate-expiry.tsx';
import { AppliedPart } from './applied-part.tsx';
import { type HostFacts, isKnown, reported, reportedTable, WithFacts } from './reported.tsx';

const joined = (...parts: readonly (string | null | undefined)[]): string | undefined =>
  parts.filter(Boolean).join(' ') || undefined;

export const SummaryPart = ({ host, enrolled, applied, drift }: Output<'hosts.show'>) => (
  <>
    {host.clones && <p class="notice">Several machines use this host's certificate: {host.clones.join(', ')}</p>}
    {host.diskFull && <p class="notice">The disk with the agent's state is full.</p>}
    {host.certificates?.map(({ path, sentence }) => (
      <p key={path} class="notice">
        Certificate {path}: {sentence}
      </p>
    ))}
    <p class="quiet">
      {Object.entries(host.labels).map(([name, value]) => (
        <a key={name} class="tag" href={urlOf('/hosts', { where: `label.${name} = ${JSON.stringify(value)}` })}>
          {name}={value}
        </a>
      ))}{' '}
      Agent {host.agent ?? 'unknown'}
      {host.behind && <span class="is-changed"> differs from the controller's release</span>} · enrolled{' '}
      <Ago at={enrolled} /> · certificate expires <CertificateEnd at={host.certificateEnd} />
    </p>
    <AppliedPart applied={applied} drift={drift} />
    <WithFacts host={host.name}>
      {(facts) => (
        <div class="cards">
          <System {...facts} />
          <Hardware {...facts} />
          <Disks {...facts} />
          <Network {...facts} />
        </div>
      )}
    </WithFacts>
  </>
);

const System = ({ hostname, os, kernel, usage, time, reboot }: HostFacts) => (
  <Card title="System">
    <Properties
      of={{
        Hostname: hostname,
        Distribution: reported(
          os,
          ({ name, version, architecture }) =>
            `${joined(name, name.includes(version) ? '' : version)}, ${architecture}`,
        ),
        Kernel: reported(kernel, ({ release }) => release),
        SELinux: isKnown(os) ? os.selinux?.mode : undefined,
        Uptime: reported(usage, ({ uptimeMs, load1 }) => `${durationOf(uptimeMs)}, load ${load1.toFixed(2)}`),
        Clock: reported(time, ({ zone, synchronised }) => `${zone}, ${synchronised ? '' : 'not '}synchronised`),
        Reboot: reported(reboot, ({ required }) =>
          required ? <StatusLabel word="changed">required</StatusLabel> : 'not required',
        ),
      }}
    />
  </Card>
);

const Hardware = ({ hardware, cpu, mem, usage, virtualisation, cloud, disks }: HostFacts) => (
  <Card title="Hardware">
    <Properties
      of={{
        Machine: reported(hardware, ({ manufacturer, model }) => joined(manufacturer, model)),
        Processors: reported(cpu, ({ count, model }) => `${count} × ${model}`),
        Memory: reported(mem, ({ total }) =>
          joined(sizeText(total), isKnown(usage) ? `(${sizeText(usage.memAvailable)} available)` : ''),
        ),
        Swap: reported(mem, ({ swap }) => (swap === 0 ? 'none' : sizeText(swap))),
        Drives: reported(
          disks,
          (all) => all.map(({ name, size }) => `${name} (${sizeText(size)})`).join(', ') || 'none',
        ),
        Virtualisation: reported(virtualisation, ({ kind }) => kind),
        Cloud: cloud && reported(cloud, ({ name, region, zone, instance }) => joined(name, zone ?? region, instance)),
      }}
    />
  </Card>
);

const Disks = ({ mounts, usage }: HostFacts) => (
  <Card title="Disks">
    {reportedTable(mounts, {
      'Mounted at': ({ path, type }) => (
        <>
          {path} <span class="quiet">{type}</span>
        </>
      ),
      Size: ({ size }) => sizeText(size),
      Usage: ({ path, size }) => {
        const free = isKnown(usage) ? usage.mounts.find((mount) => mount.path === path)?.free : undefined;
        if (free === undefined || size === 0) return <span class="quiet">unknown</span>;
        return (
          <>
            <meter value={1 - free / size} low={0.8} high={0.9} optimum={0} aria-label={`Usage of ${path}`} />{' '}
            {sizeText(free)} free
          </>
        );
      },
    })}
  </Card>
);

const Network = ({ net }: HostFacts) => (
  <Card title="Addresses">
    {reported(net, ({ address, gateway, nameservers, interfaces }) => (
      <>
        <Properties
          of={{ 'Main address': address, Gateway: gateway ?? 'none', 'Name servers': nameservers.join(', ') || 'none' }}
        />
        {reportedTable(interfaces, {
          Interface: ({ name, up }) => (up ? name : `${name} (down)`),
          Addresses: ({ addresses }) => addresses.join(', '),
        })}
      </>
    ))}
  </Card>
);
