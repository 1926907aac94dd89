import { readFileSync, writeFileSync } from 'node:fs';
import { Installation } from '../transitions/installation.ts';
import { chooseAll } from '../transitions/params.ts';
import { References } from '../transitions/references.ts';
import type { Subject } from '../transitions/subject.ts';

/** Registers hooks that install a transition subject with its values `b`, for tests of changes that go wrong. */
export function editedInstallation(name: string, subject: Subject) {
  let installation: Installation;
  beforeAll(async () => {
    installation = await Installation.start(name, subject);
    await new References(name, subject).install('b', installation);
  }, 1_800_000);
  afterAll(() => installation?.[Symbol.asyncDispose]());

  /** Plans or applies the installed site, after inserting each text behind its anchor. */
  async function run(command: 'plan' | 'apply', insertions: Readonly<Record<string, string>> = {}) {
    await installation.edit(chooseAll(subject, 'b'));
    let site = readFileSync(installation.site, 'utf8');
    for (const [anchor, text] of Object.entries(insertions)) {
      expect(site).toContain(anchor);
      site = site.replace(anchor, `${anchor} ${text}`);
    }
    writeFileSync(installation.site, site);
    return installation.attempt(command, installation.site, ...(command === 'apply' ? ['-y'] : []));
  }
  return { server: () => installation, run };
}

export const failedWith = (message: RegExp) => ({ exitCode: 4, output: expect.stringMatching(message) });
export const WITHOUT_WARNINGS = {
  exitCode: 0,
  output: expect.not.stringMatching(/is not in effect|could not be checked/),
};
