import {
  assert,
  byFamily,
  type Declared,
  type Host,
  prerequisites,
  programText,
  scriptsContext,
  withSelinux,
} from '@rolecall/roles';

const HAS_NO_RPM = programText(new URL('./has-no-rpm.sh', import.meta.url));

/** A takeover knows only the Debian package. It could not keep an update of the RPM from restarting the member. */
const refuseRpm = (): Declared =>
  assert('Cassandra is not installed from an RPM', {
    command: ['sh', '-c', HAS_NO_RPM],
    hint: 'This role cannot take over that package. Assign it to new hosts, and migrate the data.',
  });

/** Returns what must come first on the RHEL family, and nothing elsewhere. */
export const rhelResources = (host: Host): readonly Declared[] =>
  byFamily(host, {
    debian: [],
    rhel: [
      refuseRpm(),
      ...withSelinux(host, [scriptsContext()]),
      ...prerequisites(host, 'tar', 'diffutils', 'backups'),
    ],
  });
