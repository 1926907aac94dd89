import { type ApiMethod, api } from '@rolecall/protocol';

/** Checks a successful response against its schema. The compiler sees neither extra fields nor exceeded limits. */
export function schemaViolations(method: ApiMethod, text: string): readonly string[] {
  const { streams, output } = api[method];
  // The last line of a stream is empty, or was cut off.
  const documents = streams ? text.split('\n').slice(0, -1) : [text];
  return documents
    .flatMap((document) => output.safeParse(JSON.parse(document)).error?.issues ?? [])
    .map(({ path, message }) => `the response of ${method} is invalid at "${path.join('.')}": ${message}`);
}
