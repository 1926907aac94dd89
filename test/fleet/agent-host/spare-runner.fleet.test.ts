import { bootFleetHost, type FleetHost } from './fleet-host.ts';

let there: FleetHost;
beforeAll(async () => {
  there = await bootFleetHost('spare-1');
});
afterAll(() => there?.lab.remove());

const shell = (script: string) => ({ argv: ['sh', '-c', script], timeoutMs: 60_000 });
const SPARE = 'pgrep -f "[d]river.cjs step .*sock"';
const SOCKETS = '[ -n "$(ls /run/rolecall/spares)" ]';
const NO_UNIT = '! systemctl list-units --all --no-legend "rolecall-step-*" | grep -q .';
/** Prints the last argument of its runner: a socket for a spare, else a folder. */
const RUNNER = 'tr "\\0" "\\n" </proc/$PPID/cmdline | tail -1';

/** Starts an agent whose spare has connected, and whose command waits for `/root/ID.go`. */
async function waiting(id: string, script: string): Promise<string> {
  const agent = await there.askBeside({ do: 'run-with-spare', id, command: shell(script), when: `/root/${id}.go` });
  await there.until(`${SPARE} && ! ${SOCKETS}`);
  return agent;
}

async function resultOf(agent: string, id: string) {
  await there.until(`grep -q '"answer"\\|"error"' /root/${agent}.out`);
  return (await there.ask({ do: 'settle', id })).answer;
}

afterEach(() => there.until(NO_UNIT));

test('a spare runs a command with the same user, environment, limits and clean-up as a runner of its own', async () => {
  const script = `${RUNNER} >&2; id; pwd; env | sort; umask; cat /proc/self/limits -; setsid sleep 876 >&- 2>&- & exit 4`;
  const command = { ...shell(script), user: 'nobody', directory: '/opt', input: 'given', environment: { OWN: 'x' } };
  const own = await there.ask({ do: 'run', id: 'own', command });
  const spare = await there.ask({ do: 'run-with-spare', id: 'spare', command });
  expect(own.output.stderr).toMatch(/^\/run\/rolecall\/steps\//);
  expect(spare.output.stderr).toMatch(/\.sock\n$/);
  expect(spare.answer).toMatchObject({ exitCode: 4, stdout: own.output.stdout });
  expect(await there.sh('pgrep -f "^sleep 876"')).toBe('');
});

test('its command outlives the agent, is not forgotten meanwhile, and can be cancelled by the next agent', async () => {
  const agent = await waiting('long', 'trap "echo bye; exit 3" TERM; sleep 61 & wait');
  await there.sh('touch /root/long.go');
  await there.until('pgrep -f "^sleep 61$"');
  await there.sh(`systemctl kill -s KILL ${agent}`);
  expect(await there.sh(SPARE)).not.toBe('');
  expect((await there.ask({ do: 'forget', work: 'long' })).error?.code).toBe('command_running');
  await there.ask({ do: 'cancel', id: 'long' });
  expect((await there.ask({ do: 'settle', id: 'long' })).answer).toMatchObject({
    completed: { exitCode: 3, stdout: 'bye\n' },
  });
});

test('a spare without a command ends with its agent', async () => {
  const agent = await waiting('never', 'true');
  await there.sh(`systemctl kill -s KILL ${agent}`);
  await there.until(NO_UNIT);
  expect((await there.ask({ do: 'started', work: 'never' })).answer).toEqual([]);
});

test.each([
  ['was killed', 'killed', `kill -9 $(${SPARE})`],
  ['has waited too long', 'idle', 'true'],
])('where the spare %s, the command runs once in a runner of its own', async (_, id, end) => {
  const agent = await waiting(id, `${RUNNER}; echo ran >>/root/${id}.ran`);
  await there.sh(end);
  await there.until(`! ${SPARE}`);
  await there.sh(`touch /root/${id}.go`);
  expect(await resultOf(agent, id)).toMatchObject({ completed: { stdout: expect.stringContaining('/steps/') } });
  expect(await there.sh(`cat /root/${id}.ran`)).toBe('ran');
});

test('where the spare dies before it takes the request, the command runs once in a runner of its own', async () => {
  const agent = await waiting('dies', `${RUNNER}; echo ran >>/root/dies.ran`);
  await there.sh(`kill -STOP $(${SPARE}); touch /root/dies.go`);
  await there.until('ls /run/rolecall/steps/*/request.json');
  await there.sh(`kill -9 $(${SPARE})`);
  expect(await resultOf(agent, 'dies')).toMatchObject({ completed: { stdout: expect.stringContaining('/steps/') } });
  expect(await there.sh('cat /root/dies.ran')).toBe('ran');
});

test.each([
  ['must not be cut off', 'whole', { uninterruptible: true }],
  ['has a mount', 'mount', { bind: { '/usr/sbin/policy-rc.d': '/opt/rolecall/libexec/policy-rc.d' } }],
])('a command that %s gets a unit of its own', async (_, id, more) => {
  const { output } = await there.ask({ do: 'run-with-spare', id, command: { ...shell(RUNNER), ...more } });
  expect(output.stdout).toMatch(/^\/run\/rolecall\/steps\//);
});
