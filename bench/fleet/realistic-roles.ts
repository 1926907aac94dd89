import { defineRole, directory, file, pkg, service, z } from '@rolecall/roles';

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);

/** A role with 40 resources. Four of its files differ from host to host, so that no two catalogs are the same. */
const roleNamed = (name: string) =>
  defineRole({
    name,
    params: z.object({ release: z.string() }),
    resources: ({ params, host }) => [
      ...range(5).map((index) => pkg(`${name}-part${index}`)),
      ...range(4).map((index) => directory(`/etc/${name}-${index}`)),
      ...range(30).map((index) => {
        const settings = range(12).map((line) => `${name}_setting_${index}_${line} = ${line * 64}\n`);
        const header = `# ${params.release}\n${index < 4 ? `node = ${host.name}\n` : ''}`;
        return file(`/etc/${name}-${index % 4}/${index}.conf`, { content: header + settings.join('') });
      }),
      service(name),
    ],
  });

/** Five roles, with 200 resources in all. */
export const roles = ['baseline', 'monitoring', 'logging', 'proxy', 'application'].map(roleNamed);
