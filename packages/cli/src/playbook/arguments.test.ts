import { spawnSync } from 'node:child_process';
import { fallbackText } from './arguments.ts';

test('the suggested command shows no password, and does not run without it', () => {
  const text = fallbackText('site.yml', { extraVars: ['a=1', '@secrets.yml', 'db_password=hunter2'] }, true, {});
  expect(text).not.toContain('hunter2');
  const paste = (env: NodeJS.ProcessEnv) =>
    spawnSync('/bin/sh', ['-c', `echo ${text.split('\n')[1]}`], { env, encoding: 'utf8' }).stdout;
  expect(paste({})).toBe('');
  expect(paste({ EXTRA_VARS_1: 'b=2' })).toBe('controller ansible-playbook site.yml -e a=1 -e @secrets.yml -e b=2\n');
});

test('the suggested command reaches the same controller', () => {
  expect(fallbackText('site.yml', {}, true, { context: 'prod', tokenFile: 'ci' })).toContain(
    'controller --context prod --token-file ci ansible-playbook site.yml',
  );
});
