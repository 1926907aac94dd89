import type { HostName } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { Card } from '../../parts/card.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { reported, reportedTable, WithFacts } from './reported.tsx';

export const ServicesPart = ({ host }: { readonly host: HostName }) => (
  <WithFacts host={host}>
    {({ services, ports, containers, certificates }) => (
      <div class="cards">
        <div>
          <Card title="Listening ports">
            {reportedTable(ports, {
              Port: ({ port, transport }) => `${port}/${transport}`,
              Address: ({ address }) => address,
              Service: ({ unit }) => unit ?? <span class="quiet">unknown</span>,
            })}
          </Card>
          <Card title="Containers">
            {reportedTable(containers, {
              Name: ({ name }) => name,
              Image: ({ image }) => image,
              State: ({ running }) => <StatusLabel word={running ? 'active' : 'stopped'} />,
            })}
          </Card>
          <Card title="Certificates">
            {reportedTable(certificates, {
              File: ({ path }) => printable(path),
              Names: ({ names, subject }) => printable(names.join(', ') || subject),
              Expires: ({ expires }) => <time>{expires.slice(0, 10)}</time>,
            })}
          </Card>
        </div>
        <Card title="Services">
          {reported(services, ({ failed, running }) =>
            reportedTable([...failed, ...running], {
              Name: (name) => name,
              State: (name) => <StatusLabel word={failed.includes(name) ? 'failed' : 'active'} />,
            }),
          )}
        </Card>
      </div>
    )}
  </WithFacts>
);

export const UsersPart = ({ host }: { readonly host: HostName }) => (
  <WithFacts host={host}>
    {({ users, groups }) => (
      <>
        <Card title="Users">
          {reportedTable(users, {
            Name: ({ name }) => printable(name),
            UID: ({ uid }) => uid,
            Shell: ({ shell }) => printable(shell),
            Password: ({ password }) =>
              password === 'none' ? <StatusLabel word="failed">not required</StatusLabel> : password,
            'SSH keys': ({ keys }) =>
              reported(keys, (all) =>
                all.map((key, index) => (
                  <div key={index}>
                    {reported(key, ({ comment, fingerprint }) => (
                      <>
                        {printable(comment)} <code class="quiet">{fingerprint}</code>
                      </>
                    ))}
                  </div>
                )),
              ),
          })}
        </Card>
        <Card title="Groups">
          {reportedTable(groups, {
            Name: ({ name }) => printable(name),
            GID: ({ gid }) => gid,
            Members: ({ members }) => members.join(', '),
          })}
        </Card>
      </>
    )}
  </WithFacts>
);
