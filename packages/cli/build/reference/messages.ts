import { type ApiMethod, api, FromAgent, Report, RunEvent, ToAgent } from '@rolecall/protocol';
import type { z } from 'zod';
import { properties } from './schema-text.ts';

const INTRODUCTION = `# Messages, events and API methods

Generated from the schemas in \`packages/protocol\` by \`npm run generate\`. Text frames are JSON, at most 256 KiB;
binary frames carry output. An unknown message or field closes the connection.
`;

/** Generates the page that lists all wire messages, reports, run events and API methods. */
export const messagePage = (): string =>
  [
    INTRODUCTION,
    section('Agent to controller', FromAgent, 'type'),
    section('Controller to agent', ToAgent, 'type'),
    section('Reports (stored on the host until acknowledged)', Report, 'report'),
    section('Run events', RunEvent, 'event'),
    methods(),
  ].join('\n');

interface Union {
  readonly options: readonly z.ZodObject[];
}

function section(title: string, union: Union, tag: string): string {
  const parts = union.options.map((option) => {
    const name = (option.shape[tag] as unknown as { readonly value: string }).value;
    return `### \`${name}\`\n\n${fields(option, tag)}`;
  });
  return `## ${title}\n\n${parts.join('\n')}`;
}

function fields(schema: z.ZodType, without = ''): string {
  const rows = properties(schema).filter(({ name }) => name !== without);
  if (rows.length === 0) return 'No fields.\n';
  return `${rows.map(({ name, type }) => `- \`${name}\`: \`${type}\``).join('\n')}\n`;
}

function methods(): string {
  const parts = Object.entries(api).map(([method, { access, streams, input }]) => {
    const how = streams ? 'streams JSON lines' : 'returns one JSON document';
    return `### \`${method as ApiMethod}\`\n\n\`POST /api/${method}\`; requires ${access} access; ${how}.\n\n${fields(input)}`;
  });
  return `## API methods\n\n${parts.join('\n')}`;
}
