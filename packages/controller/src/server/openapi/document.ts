import { api, type Route } from '@rolecall/protocol';
import { controllerVersion } from '../../release.ts';
import { COMMENTS } from './generated/comments.ts';
import { HTTP_PATHS, HTTP_SCHEMAS } from './http-paths.ts';
import { ERROR_RESPONSES, ERRORS, json, WARNINGS } from './responses.ts';
import { componentSchemas, reference, type Schema } from './schemas.ts';

const DESCRIPTION = `Each method is \`POST /api/NAME\` with a JSON body. Unknown fields in a request are an error. \
The schemas describe this release exactly. Later ones may add fields to responses, so do not reject unknown fields. \
Numeric times are milliseconds since the epoch.`;

const SECURITY_SCHEMES = {
  token: { type: 'http', scheme: 'bearer', description: 'A token from `controller tokens create` or `/ci-sign-in`.' },
  webhookSignature: {
    type: 'apiKey',
    in: 'header',
    name: 'X-Hub-Signature-256',
    description: "`sha256=` and the body's hexadecimal HMAC, keyed with the webhook's secret.",
  },
  webhookSecret: { type: 'apiKey', in: 'header', name: 'X-Gitlab-Token', description: "The webhook's secret." },
};

export interface OpenApiDocument {
  readonly openapi: string;
  readonly info: object;
  readonly security: readonly object[];
  /** Operations by path and HTTP method. */
  readonly paths: Readonly<Record<string, Record<string, object>>>;
  readonly components: { securitySchemes: object; responses: object; schemas: Record<string, Schema> };
}

/** Builds the OpenAPI document from the schemas that validate requests and give the handlers their return types. */
export function openApiDocument(): OpenApiDocument {
  const methods = Object.entries<Route>(api).map(
    ([method, route]) => [`/api/${method}`, { post: operationOf(method, route) }] as const,
  );
  return {
    openapi: '3.1.0',
    info: { title: 'Rolecall', version: controllerVersion(), description: DESCRIPTION },
    security: [{ token: [] }],
    paths: { ...Object.fromEntries(methods), ...HTTP_PATHS },
    components: {
      securitySchemes: SECURITY_SCHEMES,
      responses: ERROR_RESPONSES,
      schemas: componentSchemas(HTTP_SCHEMAS),
    },
  };
}

function operationOf(method: string, { access, streams }: Route): object {
  const output = reference(`${method}/output`);
  // OpenAPI 3.1 cannot describe the items of a stream. The extension stands for `itemSchema` in 3.2.
  const lines = {
    description: `One JSON document per line, as in \`${output.$ref}\`. A later error aborts the connection.`,
    content: { 'application/x-ndjson': { schema: { type: 'string' }, 'x-oai-itemSchema': output } },
  };
  const success = streams ? lines : { description: 'Success.', ...json(output) };
  return {
    operationId: method,
    tags: [method.includes('.') ? method.split('.')[0] : 'general'],
    description: `${COMMENTS[method] ?? ''}\n\nRequires \`${access}\` access.`.trim(),
    requestBody: { required: true, ...json(reference(`${method}/input`)) },
    responses: { 200: { ...success, headers: WARNINGS }, ...ERRORS },
  };
}
