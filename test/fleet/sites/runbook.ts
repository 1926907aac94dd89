import { act, ask, defineRunbook, defineSite, type Host, step, z } from '@rolecall/roles';

const log = (...words: readonly string[]) => act.command(['sh', '-c', 'echo "$*" >>/var/log/steps', 'log', ...words]);
const onAll = (name: string, on: readonly Host[]) => step.each(name, name, { on, batch: 2, run: () => [log(name)] });

const migrate = defineRunbook({
  name: 'migrate',
  parameters: z.object({ version: z.string(), note: z.string().default('none') }),
  freeText: ['note'],
  steps: ({ hosts, parameters: { version, note } }) => [
    onAll('drain', hosts),
    step.wait('idle', 'the hosts are drained', { on: hosts, ask: ask.command(['test', '-s', '/var/log/steps']) }),
    step.run('position', 'read the position', { on: hosts.slice(1), run: [act.command(['cat', '/srv/position'])] }),
    step.confirm('go', `migrate to ${version}`),
    step.run('migrate', 'migrate', {
      on: hosts,
      run: [log('migrate', version, note, step.output('position', { freeText: true }))],
    }),
  ],
  finally: ({ hosts }) => [
    step.run('record', 'record the position', {
      on: hosts,
      run: [act.command(['echo', step.output('position', { freeText: true })])],
    }),
    onAll('undrain', hosts),
  ],
});

const other = defineRunbook({ name: 'other', steps: ({ hosts }) => [onAll('other', hosts)] });

export default defineSite({
  name: 'procedures',
  hosts: { 'web-1': {}, 'web-2': {} },
  use: () => {
    for (const runbook of [migrate, other]) runbook.on(['web-1', 'web-2']);
  },
});
