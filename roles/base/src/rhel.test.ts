import { readFileSync } from 'node:fs';
import type { Host } from '@rolecall/roles';
import { dnfUpgrades, dnfWarnings } from './rhel.ts';

const upgradesOn = (id: string, automatic: 'security' | undefined, upgrades = true): string =>
  JSON.stringify(
    [dnfUpgrades, dnfWarnings].flatMap((declare): readonly unknown[] =>
      declare({ upgrades: { automatic, except: [] } }, { upgrades }, { facts: { os: { id } } } as Host),
    ),
  );

test('CentOS Stream gets no timer that would never install anything', () => {
  expect(upgradesOn('rocky', undefined)).toContain('--security');
  expect(upgradesOn('centos', undefined)).toMatch(
    /^\["CentOS Stream publishes no advisories.*no_automatic_updates\]"\]$/,
  );
  expect(() => upgradesOn('centos', 'security')).toThrow('publishes no advisories');
});

test('the plan warns if updates are left to dnf-automatic', () =>
  expect(upgradesOn('rocky', undefined, false)).toContain('ignores upgrades.except'));

test.each(['existing-settings.sh', 'existing-settings-rhel.sh'])("%s fits in a probe's argument", (name) =>
  expect(readFileSync(new URL(name, import.meta.url), 'utf8').length).toBeLessThan(4096),
);
