import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, accountName, argumentList, fileMode, table } from '../contract/schema.ts';
import { ownershipOf } from '../host/ownership.ts';
import { clashOf } from './conflicts.ts';
import { type FormatName, namesIn } from './formats/names.ts';
import { blockName, blockText, commentSign, keyName, keyValue, ownedLine } from './parts/schema.ts';
import { fileParamErrors } from './rules.ts';

const TOO_LARGE = 'longer than the limit of 8,000,000 characters. Use the `artifact` resource for large files';

const params = z
  .strictObject({
    path: absolutePath.describe('The path of the file. This is its key.'),
    content: z
      .string()
      .max(8_000_000, TOO_LARGE)
      .optional()
      .describe('The whole content. Omit it to manage only parts of the file.'),
    encoding: z
      .enum(['utf8', 'base64'])
      .default('utf8')
      .describe('How `content` is written: as text, or as base64 for binary content.'),
    seed: z
      .string()
      .max(8_000_000, TOO_LARGE)
      .optional()
      .describe(
        'The initial content, written once if the file is missing or is exactly as its package shipped it. After that, only `keys`, `lines` and `blocks` are managed.',
      ),
    keys: table(keyName, keyValue)
      .optional()
      .describe(
        'The managed keys and their values. In line-based formats, a list produces one line per value; in `yaml` and `json`, a value can be any data. The rest of the file is preserved.',
      ),
    absentKeys: z
      .array(keyName)
      .max(1000)
      .optional()
      .describe('Keys that must not be in the file. In line-based formats, the value `[]` in `keys` means the same.'),
    format: z
      .enum(Object.keys(namesIn) as [FormatName, ...FormatName[]])
      .optional()
      .describe(
        'How keys are written: `redis` (redis.conf, sentinel.conf), `equals` (`key=value`, as the shell, sysctl.conf, `.properties`, zoo.cfg or PostgreSQL read it, depending on the path), `space` (`key value`; in sshd_config and ssh_config with keywords in any case, above `Match` and `Host`), `ini` (`section.key`, or `[section] key` if the key has a dot), `yaml` and `json` (`path.to.key`, or `/path/to/some.key` if a name has a dot; numbers for list elements).',
      ),
    lines: z
      .array(ownedLine)
      .max(1000)
      .optional()
      .describe(
        'Individual managed lines. `line`: the text. `match`: a regular expression; the first matching line is replaced with `line`, and other matches are removed. `absent`: no such line may exist. `after`, `before`: a regular expression for the line next to which a new line is inserted; by default it is appended. `last`: only the last matching line is replaced, and the others are kept.',
      ),
    blocks: table(blockName, blockText)
      .optional()
      .describe(
        'Lines between two markers (`# BEGIN rolecall NAME`), by name. A new block is appended, and an empty string removes it.',
      ),
    marks: z
      .enum(['rolecall', 'plain'])
      .optional()
      .describe(
        '`plain`: the markers of `blocks` are `# BEGIN NAME` and `# END NAME`, for blocks that another tool created. Default: `rolecall`.',
      ),
    comment: commentSign
      .optional()
      .describe('The comment prefix of this file, used for the markers of `blocks`. Default: `#`.'),
    owner: accountName
      .optional()
      .meta({ usual: 'root' })
      .describe(
        'The owner. An existing, partly managed file keeps its owner unless you set one. A fully managed file in a `directory` that the same role assigns to another user belongs to that user by default.',
      ),
    group: accountName.optional().meta({ usual: 'root' }).describe('The group. Defaults work as for `owner`.'),
    mode: fileMode
      .optional()
      .meta({ usual: 0o644 })
      .describe('Permission bits, as a number: `0o640`. Defaults work as for `owner`.'),
    keepOwnership: z
      .boolean()
      .optional()
      .describe(
        'With `content`: an existing file keeps its owner, group and mode unless you set them, like a partly managed file.',
      ),
    replacesLink: z
      .boolean()
      .optional()
      .describe(
        'With `content`: replaces a symbolic link at the path with the file. By default, a link there is an error.',
      ),
    validate: argumentList
      .optional()
      .describe('A command that must accept the new content before it replaces the old one. `{}` stands for its path.'),
  })
  .check(({ value, issues }) => {
    for (const [path, message] of fileParamErrors(value))
      issues.push({ code: 'custom', input: value, path: [path], message });
  })
  .overwrite((value) =>
    value.content === undefined || value.keepOwnership ? value : { ...value, ...ownershipOf(value) },
  );

export const file = defineKind({
  kind: 'file',
  summary: 'A regular file: its whole content, or parts of it (keys, lines, blocks).',
  params,
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  clash: clashOf,
  example: `file('/etc/motd', { content: 'Welcome.\\n' })

file('/etc/redis/redis.conf', {
  seed: redisConf(decided),
  format: 'redis',
  keys: { maxmemory: '256mb', requirepass: params.password },
  owner: 'redis',
  group: 'redis',
  mode: 0o640,
})

file('/etc/grafana/grafana.ini', { format: 'ini', keys: { 'server.http_port': '3000', 'auth.google.enabled': 'false' } })

file('/etc/prometheus/prometheus.yml', { format: 'yaml', keys: { 'global.scrape_interval': '15s' } })

file('/etc/ssh/sshd_config', {
  lines: [{ line: 'PermitRootLogin no', match: '^#?PermitRootLogin\\\\b', before: '^Match' }],
  validate: ['sshd', '-t', '-f', '{}'],
})

file('/etc/hosts', { blocks: { redis: '10.0.0.5 redis-1\\n10.0.0.6 redis-2\\n' } })`,
  holdsData: false,
  notes: [
    'The file is written under another name, synced, and renamed into place, so readers see the old or the new one. Rolecall never writes through a link, and never replaces anything but a regular file, unless `replacesLink` lets it replace a link.',
    'If only parts are managed, everything else is preserved byte for byte: comments, order, spacing. A file that does not match its format is not changed, and the error names the line.',
    'Values that differ only in spelling are equal, such as `256mb` and `268435456` in `redis`, or other quotes. A key that Redis or Sentinel drop because it has its default does not count as missing.',
    'In `redis`, `equals` and `space`, a missing key is appended, and the plan warns if the file has several `[sections]`. In SSH configuration, it goes before the first `Match` or `Host`. In `ini` it is added to its section, which is created if needed.',
    'In `ini`, a value is everything after `=` on its line, and a repeated key (`ExecStart=`) is a list. Multi-line values cannot be managed.',
    'In `yaml` and `json`, types matter: `"8080"` is not `8080`. A value is changed in place, and the result is parsed before it is written. The change is refused if it would affect unmanaged values, for example through an alias.',
    'Secrets in the content are filled in on the host, and differences show as `secret`. Keys, patterns and names of blocks are visible.',
    'Removing it deletes a fully managed file. For a partly managed file, it removes the managed keys, lines and blocks, and deletes the file if nothing else is left. A part that is no longer declared is removed too, and the text that it replaced is restored. Keys and lines that were declared absent are not restored.',
    'A plan that changes the file warns if a reboot or a package upgrade would undo the change: below /run, for a file that a package installed in /usr, and for /etc/hosts under cloud-init.',
    'Several roles may manage different parts of one file. If two declare the same part differently, the site is rejected.',
  ],
});

export type FileParams = ParamsOf<typeof file>;
