import { accountParams, certificateName, domainName } from '@rolecall/acme';
import { bytes, duration, z } from '@rolecall/roles';
import { directivesIn } from './directives.ts';

const port = z.int().min(1).max(65_535);
/** Excludes everything that has a meaning in nginx's syntax. */
const path = z.string().regex(/^\/[^\s"'\\$;{}#]*$/, 'expected an absolute path without spaces, quotes or "$;{}#"');

const backend = z.object({
  address: z.string().regex(/^[A-Za-z0-9_.:-]{1,255}$/, 'expected a host name or IP address'),
  port,
});

const content = {
  /** Serves the files in this directory, except those whose names start with a dot. */
  files: path.optional(),
  /** Passes requests to these servers: the `outputs` of another role, or a literal list. */
  proxy: z.array(backend).min(1, 'at least one server is required').optional(),
  /** Redirects permanently to this URL, followed by the request's path. */
  redirect: z
    .string()
    .regex(/^https?:\/\/[^\s"'\\$;{}#]*[^\s"'\\$;{}#/]$/, 'expected a URL without a trailing slash')
    .optional(),
};

const ONE_CONTENT = 'set only one of `files`, `proxy` and `redirect`';
const hasOneContent = ({ files, proxy, redirect }: z.output<z.ZodObject<typeof content>>): boolean =>
  [files, proxy, redirect].filter((value) => value !== undefined).length <= 1;

const location = z
  .strictObject({
    ...content,
    /** More directives for the `location` block. */
    raw: z.string().default(''),
  })
  .refine(hasOneContent, ONE_CONTENT);
export type Location = z.output<typeof location>;

/** Such a directive would look like a restriction, but the site would still listen on all addresses too. */
const bindsInRaw = ({ raw, port, tlsPort, tls }: { raw: string; port: number; tlsPort: number; tls?: unknown }) =>
  directivesIn(raw).some((directive) => {
    const [, address, given = '80'] = /^listen (localhost|\d+\.[\d.]+|\[.+\])(?::(\d+))?[ ;]/.exec(directive) ?? [];
    return ![undefined, '0.0.0.0', '[::]'].includes(address) && Number(given) === (tls === undefined ? port : tlsPort);
  });

const site = z
  .strictObject({
    /** The host names. */
    names: z.array(domainName).min(1).max(100),
    ...content,
    /** Other content for paths with these prefixes. */
    locations: z.record(path, location).default({}),
    /**
     * The certificate's source: an ACME authority, the controller's CA, or files on the host. Plain HTTP is
     * then redirected.
     */
    tls: z.union([z.enum(['acme', 'controller']), z.strictObject({ certificate: path, key: path })]).optional(),
    /** Also answers requests for names that no site has. */
    default: z.boolean().default(false),
    /**
     * The addresses to listen on, instead of all. `'host'` stands for each host's own.
     * @example ['127.0.0.1', 'host']
     */
    listen: z
      .array(z.union([z.ipv4(), z.ipv6(), z.literal('host')]))
      .min(1)
      .max(16)
      .refine((all) => !all.includes('0.0.0.0') && !all.includes('::'), 'omit `listen` to listen on all addresses')
      .optional(),
    /** @default 80 */
    port: port.default(80),
    /** @default 443 */
    tlsPort: port.default(443),
    /**
     * The largest request body.
     * @default '10MiB'
     */
    maxBody: bytes.prefault('10MiB'),
    /**
     * How long a proxied server may be silent.
     * @default '1m'
     */
    timeout: duration.prefault('1m'),
    /** More directives for the `server` block. */
    raw: z.string().default(''),
  })
  .refine(hasOneContent, ONE_CONTENT)
  .refine((given) => !bindsInRaw(given), {
    path: ['raw'],
    message:
      "its `listen` directive would leave the port open on all addresses. Move the address to the site's `listen`",
  })
  .refine(
    ({ locations }) => Object.entries(locations).every(([prefix, { files }]) => !files || prefix.endsWith('/')),
    'the prefix of a location with `files` must end with a slash',
  );
export type Site = z.output<typeof site>;

export const params = z
  .object({
    /** Virtual hosts by name. */
    sites: z.record(certificateName, site).default({}),
    /**
     * The files of hand-made sites that these sites take over. They are removed, and a rollback restores them.
     * @example ['/etc/nginx/sites-enabled/shop']
     */
    replaces: z
      .array(
        path.regex(
          /^\/etc\/nginx\/(sites-enabled|conf\.d)\/(?!zz-rolecall-)[^/]+$/,
          'expected a hand-made file in /etc/nginx/sites-enabled or /etc/nginx/conf.d',
        ),
      )
      .max(50)
      .default([]),
    /** The account for sites with `tls: 'acme'`. */
    acme: accountParams.extend({ httpPort: port.default(8402) }).optional(),
    /** Whether the sites also listen on IPv6. By default they do, except on ports where other sites have only IPv4. */
    ipv6: z.boolean().optional(),
    /** Runs the Prometheus exporter on port 9113. */
    metrics: z.boolean().default(false),
    /**
     * A port on loopback for nginx's status.
     * @default 8405
     */
    statusPort: port.default(8405),
    /** More directives for the `http` block. */
    raw: z.string().default(''),
  })
  .refine(({ sites, acme }) => acme !== undefined || Object.values(sites).every(({ tls }) => tls !== 'acme'), {
    path: ['acme'],
    message: "is required, because a site has `tls: 'acme'`",
  });
export type Params = z.output<typeof params>;
