import { join, relative } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import { type Dict, isDict, isList } from '../jinja/values.ts';
import { type AnsibleCall, revive } from './load-project.ts';
import { runScript } from './own-modules.ts';
import { hasVault, VaultText, type YamlFile } from './read-yaml.ts';
import type { Finding } from './report.ts';
import { dictIn } from './role-folder.ts';
import type { Secrets } from './secrets.ts';
import { vaultArguments } from './vault-arguments.ts';

const DECRYPT = join(import.meta.dirname, 'decrypt-variables.py');

export const exposedVariable = (name: string): Pick<Finding, 'what' | 'impact'> => ({
  what: `${name} is encrypted, but its numbers, booleans and dictionary keys are written to the site in plain text`,
  impact: 'value_in_plain_text',
});

const hasOnlyStrings = (value: unknown): boolean =>
  isList(value) ? value.every(hasOnlyStrings) : value === null || value instanceof VaultText;

function withDecrypted(value: unknown, decrypted: unknown): unknown {
  if (!hasVault(value)) return value;
  if (value instanceof VaultText) return decrypted;
  const entries = Object.entries(value as Dict).map(([key, item]) => [
    key,
    withDecrypted(item, (decrypted as Dict)?.[key]),
  ]);
  return isList(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

/**
 * Replaces the encrypted values in the variable files of roles with references to secrets.
 * @param files by absolute path
 */
export function decryptRoleVariables(
  files: readonly (readonly [string, YamlFile])[],
  call: AnsibleCall,
  secrets: Secrets,
): Record<'left' | 'differences', readonly Finding[]> {
  const found = { left: [] as Finding[], differences: [] as Finding[] };
  const encrypted = files.filter(([, file]) => file.isEncrypted || hasVault(file.value));
  if (encrypted.length === 0) return found;
  const request = { paths: encrypted.map(([path]) => path), arguments: vaultArguments(call) };
  const output = runScript(ansiblePython() ?? 'python3', DECRYPT, request, call.folder);
  const results: readonly Dict[] = JSON.parse(JSON.stringify(output), revive);
  for (const [index, [path, file]] of encrypted.entries()) {
    const { value, error = 'it is not a dictionary' } = results[index] ?? {};
    const place = { role: 'site', at: relative(call.folder, path) };
    if (!isDict(value)) {
      // A single encrypted value stays in the role, which reports it.
      if (file.isEncrypted) found.left.push({ ...place, what: `Ansible cannot read it: ${error}` });
      continue;
    }
    const exposed = file.isEncrypted ? Object.keys(value).filter((name) => !hasOnlyStrings(value[name])) : [];
    found.differences.push(...exposed.map((name) => ({ ...place, ...exposedVariable(name) })));
    Object.assign(dictIn(file), secrets.inPlay(file.isEncrypted ? value : (withDecrypted(file.value, value) as Dict)));
  }
  return found;
}
