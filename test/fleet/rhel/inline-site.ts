import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A site for one host, whose code each test supplies. */
export class InlineSite {
  /** Inside the repository, so that its imports resolve. */
  readonly #directory = mkdtempSync(join(import.meta.dirname, '../sites/changed-'));
  readonly #host: string;

  constructor(host: string) {
    this.#host = host;
  }

  /**
   * Writes the site and returns its path. `resources` is the code of a list that may use `sdk`, and `roles` has the code
   * of each bundled role's parameters. `probe` is the code of a health check for `resources`.
   */
  with(resources: string, roles: Readonly<Record<string, string>> = {}, probe?: string): string {
    const variableOf = (role: string): string => role.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    const check = probe === undefined ? '' : `probe: () => ${probe}, `;
    const lines = [
      "import * as sdk from '@rolecall/roles';",
      ...Object.keys(roles).map((role) => `import { ${variableOf(role)} } from '@rolecall/${role}';`),
      `export default sdk.defineSite({ name: 'inline', hosts: { '${this.#host}': {} }, use: (_site) => {`,
      `sdk.defineRole({ name: 'own', params: sdk.z.object({}), ${check}resources: () => [${resources}] }).on(['${this.#host}'], {});`,
      ...Object.entries(roles).map(([role, params]) => `${variableOf(role)}.on(['${this.#host}'], ${params});`),
      '} });\n',
    ];
    const path = join(this.#directory, 'site.ts');
    writeFileSync(path, lines.join('\n'));
    return path;
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
