import type { Fault } from '@rolecall/protocol';
import { useEffect, useState } from 'preact/hooks';
import { fetchIdentityProvider, type Person, signIn, takeSignInError } from '../link/session.ts';
import { ErrorBox } from '../parts/error-box.tsx';
import { Brand } from './brand.tsx';

/** Sign-in form for a token or the identity provider. `controller web` bypasses it by opening a signed-in browser. */
export function SignIn({ signedIn }: { readonly signedIn: (person: Person) => void }) {
  const [token, setToken] = useState('');
  const [fault, setFault] = useState<Fault | undefined>(takeSignInError);
  const [provider, setProvider] = useState<string>();
  useEffect(() => {
    fetchIdentityProvider().then(setProvider, () => {});
  }, []);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const result = await signIn({ token }).catch(
      (): Fault => ({
        code: 'no_controller',
        message: 'the controller is not responding',
      }),
    );
    if ('access' in result) signedIn(result);
    else setFault(result);
  };
  return (
    <main class="sign-in">
      <h1>
        <Brand />
      </h1>
      {provider && (
        <a class="button primary" href={`/sign-in/begin?to=${encodeURIComponent(location.pathname + location.search)}`}>
          Sign in with {provider}
        </a>
      )}
      <form onSubmit={submit}>
        <label for="token">Token</label>
        <input
          id="token"
          type="password"
          autocomplete="current-password"
          value={token}
          onInput={({ currentTarget }) => setToken(currentTarget.value)}
        />
        <button type="submit" class="primary">
          Sign in
        </button>
      </form>
      {fault && <ErrorBox fault={fault} />}
      <p class="quiet">
        On the controller's machine, <code>controller web</code> opens this page and signs you in. Admins can create a
        read-only token with <code>controller tokens create viewer --access view</code>.
      </p>
    </main>
  );
}
