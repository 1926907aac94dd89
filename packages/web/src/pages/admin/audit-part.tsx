import type { Input } from '@rolecall/protocol';
import { useEffect, useState } from 'preact/hooks';
import { link } from '../../link/link.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { download } from '../../parts/download.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { useDraft } from '../../parts/use-draft.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { Allowed } from './allowed.tsx';
import { type AuditEntry, asCsv, toAuditQuery } from './audit-filter.ts';
import { useAsyncAction } from './use-async-action.ts';
import { Verification } from './verification.tsx';

const PAGE = 200;
/** Rows per request during an export. */
const EXPORT_PAGE = 10_000;

type AuditQuery = Omit<Input<'audit.list'>, 'limit'>;

/** Shows the audit log, filtered by the URL parameters. */
export function AuditPart() {
  const [who, setWho] = useSearchParam('who');
  const [did, setDid] = useSearchParam('did');
  const [about, setAbout] = useSearchParam('about');
  const [since, setSince] = useSearchParam('since');
  const [until, setUntil] = useSearchParam('until');
  const wanted = toAuditQuery({ who, did, about, since, until });
  return (
    <>
      <search class="fields">
        <Field title="Operator" value={who} set={setWho} first />
        <Field title="Action" value={did} set={setDid} hint="runs." />
        <Field title="Details" value={about} set={setAbout} />
        <Day title="Since" value={since} set={setSince} />
        <Day title="Until" value={until} set={setUntil} />
      </search>
      <AuditEntries key={JSON.stringify(wanted)} wanted={wanted} />
    </>
  );
}

interface FieldProps {
  readonly title: string;
  readonly value: string;
  readonly set: (value: string) => void;
}

/** A text filter. `first` marks the field that the `/` shortcut focuses. */
function Field({
  title,
  value,
  set,
  hint,
  first = false,
}: FieldProps & { readonly hint?: string; readonly first?: boolean }) {
  const draft = useDraft(value);
  return (
    <label>
      {title}
      <input
        {...(first ? { 'data-search': true } : {})}
        {...draft}
        placeholder={hint}
        onChange={({ currentTarget }) => set(currentTarget.value.trim())}
      />
    </label>
  );
}

function Day({ title, value, set }: FieldProps) {
  return (
    <label>
      {title}
      <input type="date" value={value} onChange={({ currentTarget }) => set(currentTarget.value)} />
    </label>
  );
}

function AuditEntries({ wanted }: { readonly wanted: AuditQuery }) {
  const first = useApiQuery('audit.list', { ...wanted, limit: PAGE }, 10_000);
  const [older, setOlder] = useState<readonly AuditEntry[]>([]);
  const [isAll, setAll] = useState(false);
  const { isBusy, fault, run } = useAsyncAction();
  const newest = first.data ?? [];
  // New entries push older ones off the first page. Retain those, so that there is no gap before the older pages.
  const [kept, setKept] = useState<readonly AuditEntry[]>([]);
  useEffect(() => setKept((before) => mergeRows(newest, before)), [first.data]);
  const rows = mergeRows(mergeRows(newest, kept), older);
  const loadOlder = () =>
    run(async () => {
      const before = rows.at(-1)?.seq;
      const next = await link.call('audit.list', {
        ...wanted,
        limit: PAGE,
        ...(before === undefined ? {} : { before }),
      });
      setOlder([...older, ...next]);
      setAll(next.length < PAGE);
    });
  const save = (name: string, type: string, write: (entries: readonly AuditEntry[]) => string) =>
    run(async () => download(name, type, write(await fetchAll(wanted))));
  return (
    <Allowed answer={first} what="the audit log">
      {() => (
        <>
          <div class="fields">
            <button type="button" disabled={isBusy} onClick={() => save('audit.csv', 'text/csv', asCsv)}>
              Save as CSV
            </button>
            <button
              type="button"
              disabled={isBusy}
              onClick={() => save('audit.json', 'application/json', JSON.stringify)}
            >
              Save as JSON
            </button>
            <Verification />
          </div>
          {fault && <ErrorBox fault={fault} />}
          {rows.length === 0 ? <p class="quiet">No matching audit entries.</p> : <Table rows={rows} />}
          {!isAll && rows.length >= PAGE && (
            <button type="button" disabled={isBusy} onClick={loadOlder}>
              Load older entries
            </button>
          )}
        </>
      )}
    </Allowed>
  );
}

/** Appends the rows of an earlier response that are older than all of `newer`. */
function mergeRows(newer: readonly AuditEntry[], before: readonly AuditEntry[]): readonly AuditEntry[] {
  const last = newer.at(-1)?.seq;
  return last === undefined ? before : [...newer, ...before.filter(({ seq }) => seq < last)];
}

/** Fetches all matching rows, including those not yet displayed. */
async function fetchAll(wanted: AuditQuery): Promise<readonly AuditEntry[]> {
  const all: AuditEntry[] = [];
  for (;;) {
    const before = all.at(-1)?.seq;
    const chunk = await link.call(
      'audit.list',
      { ...wanted, limit: EXPORT_PAGE, ...(before === undefined ? {} : { before }) },
      { repeats: true },
    );
    all.push(...chunk);
    if (chunk.length < EXPORT_PAGE) return all;
  }
}

function Table({ rows }: { readonly rows: readonly AuditEntry[] }) {
  return (
    <table class="stacks audit">
      <thead>
        <tr>
          <th>Entry</th>
          <th>Time</th>
          <th>Operator</th>
          <th>Action</th>
          <th>Details</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ seq, at, operator, verb, subject }) => (
          <tr key={seq}>
            <td class="quiet">{seq}</td>
            <td>
              <Ago at={at} />
            </td>
            <td>
              <a data-row href={`/admin/audit?who=${encodeURIComponent(operator)}`}>
                {operator}
              </a>
            </td>
            <td>
              <a href={`/admin/audit?did=${encodeURIComponent(verb)}`}>{verb}</a>
            </td>
            <td>
              <Subject text={subject} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Renders a subject, linking to the run that it mentions. */
function Subject({ text }: { readonly text: string }) {
  const [, before = '', run, after = ''] = /^(.*\brun )([\w-]{8,})(.*)$/s.exec(text) ?? [];
  if (run === undefined) return <>{text}</>;
  return (
    <>
      {before}
      <a href={`/runs/${run}`}>{run}</a>
      {after}
    </>
  );
}
