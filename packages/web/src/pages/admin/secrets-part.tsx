import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Known } from '../../parts/known.tsx';

/** Lists the names of secrets. Values are never fetched. */
export function SecretsPart() {
  const secrets = useApiQuery('secrets.list', {}, 30_000);
  return (
    <Known answer={secrets}>
      {(rows) =>
        rows.length === 0 ? (
          <p class="quiet">
            No secrets yet. To add one, see <code>controller secrets set --help</code>.
          </p>
        ) : (
          <table class="stacks">
            <thead>
              <tr>
                <th>Secret</th>
                <th>Version</th>
                <th>Updated</th>
              </tr>
            </thead>
            <tbody>
              {rows.map(({ name, version, at }) => (
                <tr key={name}>
                  <td>
                    <a data-row class="mono" href={`/admin/audit?about=${encodeURIComponent(name)}`}>
                      {name}
                    </a>
                  </td>
                  <td>version {version}</td>
                  <td>
                    <Ago at={at} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )
      }
    </Known>
  );
}
