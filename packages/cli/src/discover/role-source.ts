import type { DiscoveredResource } from '@rolecall/protocol/discovery';

/** A resource whose large or secret parameters have been moved out of the code. */
export interface Declaration extends Omit<DiscoveredResource, 'call'> {
  readonly call: DiscoveredResource['call'] | 'sudoers' | 'unit';
  /** The file that holds `content`, relative to the role's module. */
  readonly contentFile?: string;
  readonly secret?: { readonly property: string; readonly parameter: string; readonly name: string };
}

/** Returns a string literal. All text from hosts goes through this function. */
export function quote(text: string): string {
  const json = JSON.stringify(text);
  return /['"]/.test(text) ? json : `'${json.slice(1, -1)}'`;
}

export const listSource = (texts: readonly string[]): string => `[${texts.map(quote).join(', ')}]`;

function propertySource([name, value]: [string, DiscoveredResource['params'][string]]): string {
  const key = /^[a-z]+$/i.test(name) ? name : quote(name);
  if (typeof value === 'string') return `${key}: ${quote(value)}`;
  if (Array.isArray(value)) return `${key}: ${listSource(value)}`;
  return `${key}: ${name === 'mode' ? `0o${Number(value).toString(8)}` : value}`;
}

function callSource({ call, key, params, contentFile, secret }: Declaration): string {
  const properties = [
    ...(contentFile === undefined ? [] : [`content: fileText(${quote(contentFile)})`]),
    ...(secret === undefined ? [] : [`${secret.property}: String(params.${secret.parameter})`]),
    ...Object.entries(params).map(propertySource),
  ];
  return `    ${call}(${quote(key)}${properties.length === 0 ? '' : `, { ${properties.join(', ')} }`}),\n`;
}

/** Returns the module of one role. */
export function roleSource(name: string, identifier: string, declarations: readonly Declaration[]): string {
  const params = declarations
    .flatMap(({ secret }) => (secret ? `    ${secret.parameter}: secretParam(),\n` : []))
    .join('');
  const imports = new Set(['defineRole', 'z', ...declarations.map(({ call }) => call)]);
  if (params !== '') imports.add('secretParam');
  if (declarations.some(({ contentFile }) => contentFile !== undefined)) imports.add('fileText');
  return `import { ${[...imports].sort().join(', ')} } from '@rolecall/roles';

export const ${identifier} = defineRole({
  name: ${quote(name)},
  params: z.object({${params && `\n${params}  `}}),
  resources: (${params && '{ params }'}) => [
${declarations.map(callSource).join('')}  ],
});
`;
}
