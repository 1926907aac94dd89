import { useEffect, useState } from 'preact/hooks';
import { useLocation } from 'preact-iso/router';
import { useOnlyRunbooks } from '../link/may-call.ts';
import type { Person } from '../link/session.ts';
import { signOut } from '../link/session.ts';
import { useLink } from '../link/use.ts';
import { Brand } from './brand.tsx';

/** The path, title and icon of each page. */
const PAGES = [
  ['/', 'Dashboard', 'M2 2h5v7H2zM9 2h5v3H9zM9 7h5v7H9zM2 11h5v3H2z'],
  ['/hosts', 'Hosts', 'M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1'],
  ['/sites', 'Sites', 'M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3'],
  ['/runs', 'Runs', 'M4 2l9 6-9 6z'],
  ['/changes', 'Changes', 'M8 2v8M4 6h8M4 14h8'],
  ['/vulnerabilities', 'Vulnerabilities', 'M8 1.5l5.5 2V8c0 3-2.5 5.5-5.5 6.5C5 13.5 2.5 11 2.5 8V3.5z'],
  ['/runbooks', 'Runbooks', 'M2 4h1M6 4h8M2 8h1M6 8h8M2 12h1M6 12h8'],
  ['/schedules', 'Schedules', 'M2 3h12v11H2zM2 7h12M5 1.5v3M11 1.5v3'],
  ['/backups', 'Backups', 'M2 2h12v4H2zM3 6v8h10V6M6.5 9h3'],
  ['/terminal', 'Terminal', 'M2 4l4 4-4 4M8 12h6'],
  ['/admin', 'Admin', 'M2 5h12M2 11h12M6 3v4M10 9v4'],
  ['/manual/', 'Manual', 'M8 4L2 2.5v10L8 14l6-1.5v-10zv10'],
] as const;

const isWithin = (path: string, page: string): boolean =>
  page === '/' ? path === '/' : path === page || path.startsWith(`${page}/`);

export function Header({ person }: { readonly person: Person }) {
  const { path } = useLocation();
  const pages = useOnlyRunbooks() ? PAGES.filter(([page]) => page === '/runbooks' || page === '/manual/') : PAGES;
  return (
    <header>
      <a class="skip" href="#main">
        Skip to content
      </a>
      <Brand />
      <nav aria-label="Pages">
        {pages.map(([page, title, icon]) => (
          <a
            key={page}
            href={page}
            // Force a full page load, because the terminal's document has its own content security policy.
            target={page === '/terminal' || path.startsWith('/terminal') ? '_self' : undefined}
            aria-current={isWithin(path, page) ? 'page' : undefined}
          >
            <svg viewBox="0 0 16 16" aria-hidden="true">
              <path d={icon} />
            </svg>
            {title}
          </a>
        ))}
      </nav>
      <ConnectionStatus />
      <span class="person">
        {person.name} <span class="quiet">({person.access})</span>{' '}
        <button type="button" class="plain" onClick={() => signOut()}>
          Sign out
        </button>
      </span>
    </header>
  );
}

/** Shows the connection status and, when disconnected, the age of the data. */
function ConnectionStatus() {
  const { is, heard } = useLink();
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  const secondsSilent = Math.max(0, Math.round((now - heard) / 1_000));
  return (
    <output class={`link ${is === 'live' ? 'is-ok' : 'is-failed'}`} aria-live={is === 'live' ? 'off' : 'polite'}>
      {is === 'live' ? 'Live' : `Disconnected: data is ${secondsSilent} s old`}
    </output>
  );
}
