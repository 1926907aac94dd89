import { artifact } from '../../../artifacts/artifact.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { type Fleet, out } from '../../harness/fleet.ts';
import type { BackupSubject } from '../subject.ts';

/** Runs a script in an empty directory on the first host, where `mc` has the root account. */
export const withClient = (fleet: Fleet, [host = '']: readonly string[], script: string): Promise<string> =>
  out(
    fleet.host(host),
    'bash',
    '-eo',
    'pipefail',
    '-c',
    `export MC_CONFIG_DIR=/etc/minio/mc; cd "$(mktemp -d)"; ${script}`,
  );

const POLICY = {
  Version: '2012-10-17',
  Statement: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: 'arn:aws:s3:::assets/*' }],
};

const FILL = `
  for n in $(seq 100); do echo $n >entry-$n; done
  mc cp --recursive --attr 'Content-Type=text/x-number;Owner=shop' ./ here/assets/
  mc mb here/empty
  echo '${JSON.stringify(POLICY)}' | mc admin policy create here auditing /dev/stdin
  mc admin user add here auditor auditor-password
  mc admin policy attach here auditing --user auditor`;

const CHANGE = `
  mc rm here/assets/entry-1 here/assets/entry-2
  echo 7 | tee entry-3 >entry-new
  mc cp --recursive ./ here/assets/
  mc admin user rm here auditor
  mc admin policy rm here auditing`;

export const subject: BackupSubject = {
  use: 'minio',
  size: 3,
  packages: ['rclone', 'unzip'],
  async prepare(fleet) {
    await addArtifacts(fleet, (await artifact('minio')).path, (await artifact('mc')).path);
  },
  async site(_, hosts) {
    const params = {
      release: { version: '2026-02-12', sha256: (await artifact('minio')).sha256 },
      client: { version: '2025-03-13', sha256: (await artifact('mc')).sha256 },
      onSystemDisk: true,
      trialStart: false,
      openFiles: 16_384,
      settings: { MINIO_UPDATE: 'off' },
      buckets: [{ name: 'assets' }],
    };
    const accounts = `root: { user: secret('minio/user', { generate: 16 }), password: secret('minio/password', { generate: 32 }) },
      users: [{ name: 'app', password: secret('minio/app', { generate: 32 }), policies: ['readwrite'] }]`;
    return {
      imports: ["import { minio } from '@rolecall/minio';"],
      use: `minio.on(${JSON.stringify(hosts)}, { ...${JSON.stringify(params)}, ${accounts} });`,
    };
  },
  fill: async (fleet, hosts) => void (await withClient(fleet, hosts, FILL)),
  change: async (fleet, hosts) => void (await withClient(fleet, hosts, CHANGE)),
  async count(fleet, hosts) {
    const lines = async (script: string) => (await withClient(fleet, hosts, script)).trim().split('\n');
    const json = async (args: string) => (await lines(`mc --json ${args}`)).map((line) => JSON.parse(line));
    const numbers = await lines('mc find user-app/assets | xargs mc cat');
    return {
      objects: numbers.length,
      sum: numbers.reduce((sum, number) => sum + Number(number), 0),
      metadata: (await json('stat here/assets/entry-100'))[0].metadata,
      buckets: (await json('ls here')).map(({ key }) => key),
      users: (await json('admin user ls here')).map(({ accessKey, policyName }) => `${accessKey} ${policyName}`).sort(),
      ownPolicies: (await json('admin policy ls here')).filter(({ policy }) => policy === 'auditing').length,
    };
  },
  filled: {
    objects: 100,
    sum: 5050,
    metadata: { 'Content-Type': 'text/x-number', 'X-Amz-Meta-Owner': 'shop' },
    buckets: ['assets/', 'empty/'],
    users: ['app readwrite', 'auditor auditing'],
    ownPolicies: 1,
  },
  drilled: /restore verified: 100 objects, 2 buckets, 2 users, 6 policies/,
};
