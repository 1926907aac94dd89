import {
  artifact,
  assert,
  command,
  type Declared,
  defineRole,
  distributionOf,
  fromUpstream,
  type Host,
  link,
  liveSettings,
  pkg,
  programText,
  RoleError,
} from '@rolecall/roles';
import { packagedVersions } from './distributions.ts';
import { type Params, params } from './params.ts';
import { temurin } from './upstream.ts';

/** Returns the stable home directory for this Java version, regardless of how it is installed. */
const homeOf = ({ version }: Params): string => `/opt/java-${version}`;

const releasesOf = ({ version }: Params): string => `/opt/jre-${version}`;

/** Returns the distribution's OpenJDK package. */
function openJdk({ name, facts }: Host, version: number): { readonly name: string; readonly home: string } {
  const { os } = facts;
  if (os === undefined || 'unknown' in os) {
    throw new RoleError('bad_params', `cannot determine the platform of ${name}: set package: { name, home }`);
  }
  return distributionOf({ facts }).openJdk(version);
}

/** Exits with 0 if the package is installed or a repository offers it. */
const IS_AVAILABLE = 'apt-cache show "$1" 2>/dev/null | grep -q "^Package: "';

/**
 * Fails the plan if the distribution is known to lack this version. The package may still be there, from another
 * repository or an earlier release, so the host has the last word.
 */
function requireAvailable({ facts: { os } }: Host, given: Params): readonly Declared[] {
  if (given.release !== undefined || given.package !== undefined || os === undefined || 'unknown' in os) return [];
  const offered = packagedVersions(os);
  if (offered === undefined || offered.includes(given.version)) return [];
  return [
    assert(`a package of Java ${given.version} is available`, {
      command: ['sh', '-c', IS_AVAILABLE, 'sh', `openjdk-${given.version}-jre-headless`],
      hint:
        `${os.id} ${os.version} has Java ${offered.join(' and ')}, but not ${given.version}. In the java role, name a release from ` +
        "https://adoptium.net, such as release: { version: '17.0.17+10' }. " +
        'To use a package from another repository, set package: { name, home }.',
    }),
  ];
}

/** Returns the resource that installs the runtime, and the directory it is installed in. */
function source(host: Host, given: Params): { readonly installer: Declared; readonly target: string } {
  const { version, release } = given;
  if (release === undefined) {
    const { name, home } = given.package ?? openJdk(host, version);
    return { installer: pkg(name), target: home };
  }
  const installDir = releasesOf(given);
  return {
    installer: artifact(
      installDir,
      fromUpstream(release, (name) => temurin(name, host)),
    ),
    target: `${installDir}/current`,
  };
}

const IS_VERSION = programText(new URL('./is-version.sh', import.meta.url));
const PRINT_RELEASE = programText(new URL('./print-release.sh', import.meta.url));

/** Warns about programs that still run on another release. They belong to other roles, so this one cannot restart them. */
const releaseInUse = (given: Params, target: string): Declared =>
  liveSettings(`Java ${given.version}`, {
    expected: { release: 'current' },
    command: ['sh', '-c', PRINT_RELEASE, 'print-release', given.release === undefined ? 'package' : 'archive', target],
    waitingFor: 'a restart of the programs that use it',
  });

/** Installs a Java runtime from a distribution package or a release archive, and verifies its version. */
export const java = defineRole({
  name: 'java',
  needs: { families: { debian: 'tested', rhel: 'tested' } },
  params,
  resources: ({ params: given, host }) => {
    const { installer, target } = source(host, given);
    const home = homeOf(given);
    const check = ['sh', '-c', IS_VERSION, 'is-version', home, `${given.version}`];
    return [
      ...requireAvailable(host, given),
      installer,
      link(home, { target }),
      command(`verify that Java ${given.version} is installed`, { argv: check, unless: check, onInterrupted: 'rerun' }),
      releaseInUse(given, target),
    ];
  },
  clusterOutputs: ({ params: given }) => ({ home: homeOf(given), version: given.version }),
});
