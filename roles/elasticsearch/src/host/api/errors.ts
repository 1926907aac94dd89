import { ConnectionError, ProgramError } from '@rolecall/roles/program';

/** A reply that reports an error, or has unexpected contents. */
export class ReplyError extends ProgramError {
  override readonly name = 'ReplyError';
  readonly status: number;
  readonly body: string;

  constructor(message: string, status = 200, body = '') {
    super(message);
    this.status = status;
    this.body = body;
  }
}

export type RequestError = ReplyError | ConnectionError;

export const isRequestError = (error: unknown): error is RequestError =>
  error instanceof ReplyError || error instanceof ConnectionError;

export const hasStatus = (error: unknown, ...statuses: readonly number[]): boolean =>
  error instanceof ReplyError && statuses.includes(error.status);

/** Returns a `catch` handler for failed requests. Other errors, such as an interruption, pass through it. */
export const ifRequestFails =
  <T>(handle: (error: RequestError) => T) =>
  (error: unknown): T => {
    if (isRequestError(error)) return handle(error);
    throw error;
  };

/** Returns undefined if the request fails. */
export const orUnknown = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch(ifRequestFails(() => undefined));

/** Returns the error of a request, or undefined if it succeeds. */
export const failureOf = (request: Promise<unknown>): Promise<RequestError | undefined> =>
  request.then(
    () => undefined,
    ifRequestFails((error) => error),
  );

export const succeeds = async (request: Promise<unknown>): Promise<boolean> => (await failureOf(request)) === undefined;
