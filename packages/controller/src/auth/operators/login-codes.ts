import { createHash, randomBytes } from 'node:crypto';

const LIFETIME_MS = 300_000;
const MAX_CODES = 100;

const hashOf = (value: string): string => createHash('sha256').update(value).digest('base64url');

/** Single-use codes that stand for a completed sign-in. Each is bound to a PKCE challenge (RFC 7636, S256). */
export class LoginCodes<SignIn> {
  readonly #pending = new Map<
    string,
    { readonly signIn: SignIn; readonly challenge: string; readonly until: number }
  >();

  issue(signIn: SignIn, challenge: string): string {
    const now = Date.now();
    for (const [hash, { until }] of this.#pending)
      if (until < now || this.#pending.size >= MAX_CODES) this.#pending.delete(hash);
    const code = randomBytes(32).toString('base64url');
    this.#pending.set(hashOf(code), { signIn, challenge, until: now + LIFETIME_MS });
    return code;
  }

  /** Consumes a code. Returns undefined if it is unknown or has expired, or if the verifier is wrong. */
  redeem(code: string, verifier: string): SignIn | undefined {
    const found = this.#pending.get(hashOf(code));
    this.#pending.delete(hashOf(code));
    return found !== undefined && found.until >= Date.now() && found.challenge === hashOf(verifier)
      ? found.signIn
      : undefined;
  }
}
