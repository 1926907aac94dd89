import { WARNINGS_HEADER } from '@rolecall/protocol/query-warnings';
import { STATUS } from '../http/respond.ts';
import { reference, type Schema } from './schemas.ts';

export const json = (schema: Schema): object => ({ content: { 'application/json': { schema } } });

export const WARNINGS = {
  [WARNINGS_HEADER]: {
    description:
      'Warnings about the limits of the answer, such as the coverage of `cve` facts, as a JSON array of strings. Each ends with `[code: CODE]`.',
    schema: { type: 'string' },
  },
};

const MEANINGS: Readonly<Record<400 | 429 | 503 | (typeof STATUS)[keyof typeof STATUS], string>> = {
  400: 'The request is invalid, or was refused. `error.code` gives the reason.',
  401: 'The token is missing, unknown, expired or revoked.',
  403: 'The token does not allow this request.',
  404: 'The request refers to something that does not exist.',
  409: 'The request conflicts with other work or with stored data.',
  413: 'The request is too large.',
  429: 'This address has sent too many invalid tokens. Wait for the seconds in the `Retry-After` header.',
  500: "An unexpected error occurred. The details are in the controller's log.",
  503: 'This controller is a standby, and the `Rolecall-Leader` header has the URL of the leader. The body is empty while a controller starts.',
  507: "The controller's disk or its quota for artifacts is full.",
};

/** The document's `components.responses`. */
export const ERROR_RESPONSES = Object.fromEntries(
  Object.entries(MEANINGS).map(([status, meaning]) => {
    const codes = Object.entries(STATUS).flatMap(([code, other]) => (`${other}` === status ? `\`${code}\`` : []));
    const description = codes.length === 0 ? meaning : `${meaning} Codes: ${codes.join(', ')}.`;
    return [`Error${status}`, { description, ...json(reference('ApiError')) }];
  }),
);

/** The error responses of an operation. */
export const ERRORS = {
  ...Object.fromEntries(
    Object.keys(MEANINGS).map((status) => [status, { $ref: `#/components/responses/Error${status}` }]),
  ),
  431: { description: 'The URL and the headers are too long.' },
};
