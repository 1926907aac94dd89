import {
  act,
  ask,
  type Host,
  type Members,
  programText,
  type Recipe,
  type RecipeContext,
  type Restoring,
  refuse,
  type Step,
  step,
} from '@rolecall/roles';
import type { Params } from '../params.ts';
import { poolOf, poolsOf } from '../pools.ts';
import type { Decision } from '../topology.ts';
import { FILES } from './files.ts';
import { program, RESTORE_MARKER, workOf } from './program.ts';

type Context = RecipeContext<Params, Decision> & Members & Restoring;

const FIND_DATA = programText(new URL('./find-data.sh', import.meta.url));
const DRILL_DRIVE = '/var/lib/minio/drill';
/** A drill must not announce its buckets and objects to the servers that the real cluster uses. */
const NOT_IN_DRILL = /^MINIO_(ETCD|DNS_WEBHOOK|NOTIFY|AUDIT|LOGGER|LAMBDA|CALLHOME|SUBNET|STORAGE_CLASS|SERVER_URL)/;

const downloadsOf = (use: string): string => `${workOf(use)}/minio-downloads`;

/** Looks at the drives, because MinIO may be stopped or not installed. */
function requireEmpty({ params, members }: Context, host: Host, number: number): Step {
  const declared = [
    ...params.users.map(({ name }) => `users/${name}`),
    ...Object.keys(params.policies).map((name) => `policies/${name}`),
  ];
  const { drives } = poolOf(poolsOf(params, members), host);
  return step.require(`empty-${number}`, `${host.name} has no data`, {
    on: host,
    ask: ask.command(['sh', '-c', FIND_DATA, 'find-data', declared.join(' '), ...drives], {
      reads: 'everything',
      timeoutMs: 30_000,
      until: ({ exitCode, stdout, stderr }) => {
        if (stdout !== '') return `found ${stdout.split('\n')[0]}. A restore never overwrites data: use empty drives`;
        return exitCode === 0 || `cannot read the drives: ${stderr.trim()}`;
      },
    }),
  });
}

function recreate(context: Context, applying: { readonly noReturn?: string }): readonly Step[] {
  const { use, members } = context;
  const stored =
    context.stored ??
    refuse(`${use} can only be restored from a repository: set one in \`backups\`, and pass --from latest or an id`);
  const downloads = downloadsOf(use);
  return [
    ...members.map((host, index) => requireEmpty(context, host, index + 1)),
    step.apply(`create ${use} as an empty cluster`, members, applying),
    // With the id in its name, the step runs again if the recipe is resumed with another backup.
    step.run(`load-${stored.id}`, 'restore and count the buckets, objects, users and policies', {
      on: members.slice(0, 1),
      run: [
        ...Object.values(FILES).map((file) => stored.download(`${downloads}/${file}`, { file })),
        stored.native(program.argv('restore', downloads)),
      ],
    }),
  ];
}

const remove = ({ members }: Context, name: string, title: string, path: string): Step =>
  step.run(name, title, {
    on: members.slice(0, 1),
    run: [act.command(['rm', '-rf', path])],
    done: ask.command(['test', '!', '-e', path], { reads: 'everything' }),
  });

const finish = (context: Context): Step => remove(context, 'finish', 'mark the restore as ended', RESTORE_MARKER);
const tidy = (context: Context): Step =>
  remove(context, 'tidy', 'remove the downloaded accounts and settings', downloadsOf(context.use));

export const restore = (context: Context): Recipe => ({
  steps: [
    ...recreate(context, { noReturn: `${context.use} is recreated without the objects written after the backup` }),
    finish(context),
  ],
  finally: [tidy(context)],
  notes: [
    'keep clients away until the restore ends. Then apply the site, because users, policies and bucket settings come from the backup',
  ],
});

export const drill = (context: Context): Recipe => ({
  steps: recreate(context, {}),
  finally: [tidy(context), finish(context)],
});

/** A spare host lacks the cluster's drives, so a drill uses one directory on each, with the least parity. */
export const drillParams = ({ params, peers }: Pick<Context, 'params' | 'peers'>): Partial<Params> => ({
  pools: [{ hosts: peers.map(({ name }) => name), drives: [DRILL_DRIVE], setSize: peers.length }],
  parity: peers.length === 1 ? 0 : 1,
  onSystemDisk: true,
  settings: {
    ...Object.fromEntries(Object.entries(params.settings).filter(([name]) => !NOT_IN_DRILL.test(name))),
    MINIO_UPDATE: 'off',
  },
});
