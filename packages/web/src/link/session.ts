import type { Access, ApiError, Fault, Grant } from '@rolecall/protocol';

/** Who is signed in here. */
export interface Person {
  readonly name: string;
  readonly access: Access;
  readonly grants?: readonly Grant[];
}

/** Nobody, where the browser is not signed in. Throws where the controller does not answer. */
export async function whoIsHere(): Promise<Person | undefined> {
  const answer = await fetch('/session');
  return answer.ok ? ((await answer.json()) as Person) : undefined;
}

/** Signs in with a token, or with what the link of `controller web` holds. */
export async function signIn(shown: { readonly token: string } | { readonly ticket: string }): Promise<Person | Fault> {
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch('/session', { method: 'POST', headers, body: JSON.stringify(shown) });
  const said: unknown = await answer.json();
  return answer.ok ? (said as Person) : (said as ApiError).error;
}

export async function signOut(): Promise<void> {
  await fetch('/session', { method: 'DELETE' });
  location.reload();
}

/** The provider at which people sign in that have no token; nothing where there is none. */
export async function providerHere(): Promise<string | undefined> {
  const answer = await fetch('/sign-in');
  const { provider } = (await answer.json()) as { readonly provider?: string | null };
  return provider ?? undefined;
}

const REFUSED = '__Host-rolecall-refused';

/** Why the provider's answer signed nobody in, once. It comes in a cookie, which no other site can write. */
export function refusalHere(): Fault | undefined {
  const said = document.cookie.split('; ').find((pair) => pair.startsWith(`${REFUSED}=`));
  // biome-ignore lint/suspicious/noDocumentCookie: the other way is asynchronous, and not in every browser.
  if (said !== undefined) document.cookie = `${REFUSED}=; Path=/; Secure; Max-Age=0`;
  const text = decodeURIComponent(said?.slice(REFUSED.length + 1) ?? '');
  return text === '' ? undefined : (JSON.parse(text) as Fault);
}
