import { z } from 'zod';
import { LeaderHealth } from '../front-door.ts';
import { TargetGroup, TargetsQuery } from '../prometheus-targets.ts';
import { CiSession, CiSignIn } from '../workflow-routes.ts';
import { ERRORS, json, WARNINGS } from './responses.ts';
import { reference, type Schema } from './schemas.ts';

/** The schemas that only these routes use. */
export const HTTP_SCHEMAS = { CiSession, CiSignIn, LeaderHealth, TargetGroup };

const TEXT: Schema = { type: 'string' };
const EMPTY = json({ type: 'object', additionalProperties: false });
const SHA256 = { name: 'sha256', in: 'path', required: true, schema: reference('Sha256') };

const bytes = (type = 'application/octet-stream'): object => ({
  content: { [type]: { schema: { type: 'string', format: 'binary' } } },
});

const success = (body: object): object => ({ 200: { description: 'Success.', ...body }, ...ERRORS });

function queryParameters(query: z.ZodObject): readonly object[] {
  const { properties = {}, required = [] } = z.toJSONSchema(query, { io: 'input' });
  return Object.entries(properties as Record<string, Schema>).map(([name, { description, ...schema }]) => {
    return { name, in: 'query', required: required.includes(name), description, schema };
  });
}

/** The routes outside `/api` that scripts use. Routes for agents, relays and the web console are internal. */
export const HTTP_PATHS = {
  '/openapi.json': {
    get: {
      operationId: 'openapi',
      tags: ['general'],
      description: 'Returns this document.',
      security: [],
      responses: success(json({ type: 'object' })),
    },
  },
  '/health/leader': {
    get: {
      operationId: 'health.leader',
      tags: ['monitoring'],
      description: 'Reports whether this controller serves requests, for load balancers.',
      security: [],
      responses: {
        200: { description: 'It is the leader.', ...json(reference('LeaderHealth')) },
        503: { description: 'It is a standby, or still starting.', ...json(reference('LeaderHealth')) },
      },
    },
  },
  '/metrics': {
    get: {
      operationId: 'metrics',
      tags: ['monitoring'],
      description: 'Returns Prometheus metrics. Requires unrestricted `view` access.',
      responses: success({ content: { 'text/plain': { schema: TEXT } } }),
    },
  },
  '/prometheus-targets': {
    get: {
      operationId: 'prometheus.targets',
      tags: ['monitoring'],
      description:
        "Lists hosts for Prometheus's HTTP service discovery, including those whose match is unknown. Requires the rights to call `query` and `hosts.list`.",
      parameters: queryParameters(TargetsQuery),
      responses: success({ headers: WARNINGS, ...json({ type: 'array', items: reference('TargetGroup') }) }),
    },
  },
  '/blobs/{sha256}': {
    get: {
      operationId: 'blobs.download',
      tags: ['blobs'],
      description:
        "Downloads an artifact or a site's bundle. Requires the right to read files on all hosts. A missing token gets a 404.",
      parameters: [
        SHA256,
        { name: 'Range', in: 'header', description: '`bytes=N-` resumes a download.', schema: TEXT },
      ],
      responses: {
        ...success(bytes()),
        206: { description: 'The content from the given offset.', ...bytes() },
        416: { description: 'The offset is beyond the end.' },
      },
    },
    put: {
      operationId: 'blobs.upload',
      tags: ['blobs'],
      description: "Uploads a site's bundle. Requires `operate` access.",
      parameters: [SHA256],
      requestBody: { required: true, ...bytes() },
      responses: success(EMPTY),
    },
  },
  '/artifacts/{sha256}': {
    patch: {
      operationId: 'artifacts.append',
      tags: ['artifacts'],
      description: 'Appends a chunk to the upload that `artifacts.begin` started. Requires `operate` access.',
      parameters: [
        SHA256,
        { name: 'Upload-Offset', in: 'header', required: true, schema: { type: 'integer', minimum: 0 } },
      ],
      requestBody: { required: true, ...bytes() },
      responses: success(json(reference('artifacts.begin/output'))),
    },
  },
  '/data': {
    get: {
      operationId: 'data.backup',
      tags: ['data'],
      description:
        'Streams an unencrypted backup of the controller, with all of its keys. Requires unrestricted `admin` access.',
      parameters: [{ name: 'without', in: 'query', schema: { type: 'string', enum: ['artifacts'] } }],
      responses: success(bytes('application/x-tar')),
    },
  },
  '/hooks/{name}': {
    post: {
      operationId: 'git.webhook',
      tags: ['git'],
      description: 'Makes the controller fetch a followed branch. The body is only used to check the signature.',
      security: [{ webhookSignature: [] }, { webhookSecret: [] }],
      parameters: [{ name: 'name', in: 'path', required: true, schema: TEXT }],
      responses: { 202: { description: 'The fetch is scheduled.', ...EMPTY }, ...ERRORS },
    },
  },
  '/ci-sign-in': {
    post: {
      operationId: 'ci.signIn',
      tags: ['sessions'],
      description: "Exchanges a CI job's OpenID Connect token for a bearer token.",
      security: [],
      requestBody: { required: true, ...json(reference('CiSignIn')) },
      responses: success(json(reference('CiSession'))),
    },
  },
};
