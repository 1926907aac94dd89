import type {
  Access,
  Approval,
  AssignmentId,
  HostId,
  HostName,
  InstanceId,
  JobName,
  LockName,
  Outcome,
  OutputStream,
  PackRow,
  RunId,
  SecretName,
  Sha256,
  UseName,
} from '@rolecall/protocol';
import type { Generated } from 'kysely';
import type { RunTables } from './run-tables.ts';
import type { VersionTables } from './version-tables.ts';
import type { VulnerabilityTables } from './vulnerability-tables.ts';

/** The columns of every table, which are the same in both databases. The migrations in `schema` explain them. */
export interface Tables extends RunTables, VersionTables, VulnerabilityTables {
  applied: {
    site: string;
    instance: InstanceId;
    catalog: Sha256;
    run: RunId;
    after: Generated<string>;
    output: string | null;
    frozen: string | null;
    unproven: Generated<0 | 1>;
    mismatch: Generated<0 | 1>;
  };
  approval: {
    plan: RunId;
    digest: Approval['digest'];
    site: string;
    hosts: number;
    operator: string;
    why: string | null;
    asked: number;
    ends: number;
    state: 'open' | 'approved' | 'refused' | 'withdrawn';
    settled_by: string | null;
    settled: number | null;
    reason: string | null;
    run: RunId | null;
  };
  artifact: { sha256: Sha256; name: string; version: string | null; size: number; added: number; operator: string };
  artifact_upload: { sha256: Sha256; name: string; version: string | null; size: number; at: number; operator: string };
  audit: { seq: number; at: number; operator: string; verb: string; subject: string; hash: string };
  blob_grant: { host: HostName; hash: Sha256; at: number };
  catalog_artifact: { catalog: Sha256; sha256: Sha256 };
  certificate: { serial: string; identity: string; generation: number; not_after: number };
  change_text: { id: Generated<number>; digest: Uint8Array; body: string };
  changed_host: { change: number; host: HostName; at: number; duration: number; fault: string | null };
  cloned_host: { host: HostName; addresses: string };
  cluster_record: { site: string; use: string; founder: string; formed: number };
  command: {
    id: string;
    host: HostName;
    operator: string;
    argv: string;
    started: number;
    ended: number | null;
    exit_code: number | null;
    signal: string | null;
    fault: string | null;
  };
  delta_base: { id: Generated<number>; hash: string; family: string; checksum: number; content: Uint8Array };
  delta_blob: { hash: Sha256; size: number; base: string | null; checksum: number; content: Uint8Array };
  details: { host: string; hash: string; shape: string; document: string };
  drift_result: {
    site: string;
    instance: InstanceId;
    checked: number;
    since: number | null;
    changes: string;
    problem: string | null;
    offline: number;
    notified: string | null;
    edit: string | null;
    warnings: string | null;
  };
  drill: { site: string; use: UseName; backup: string; run: RunId; at: number; found: string };
  enroll_token: {
    relay: string | null;
    id: string;
    hash: string;
    host: HostName | null;
    labels: string;
    expires: number;
    uses_left: number;
    revoked: number | null;
    automatic: Generated<number>;
    expire_after_ms: number | null;
  };
  enroll_use: { token: string; key_hash: string; answer: string };
  evaluation: { key: string; bundle: Sha256; at: number; answer: string };
  evaluation_cache: {
    position: number;
    key: string;
    at: number;
    base: string | null;
    checksum: number;
    content: Uint8Array;
  };
  fact_change: {
    difference: number;
    path: string;
    number: number;
    stood: number | null;
    stands: number | null;
    before: string | null;
    after: string | null;
  };
  fact_difference: { id: Generated<number>; digest: Uint8Array; bytes: number };
  fact_history: { whole_since: number; bytes: number };
  fact_index: { host: string; path: string; text: string; num: number | null };
  facts: { host: string; hash: string; at: number; document: string };
  host: {
    name: string;
    labels: string;
    address: string | null;
    enrolled: number;
    revoked: number | null;
    last_seen: number | null;
    agent: string | null;
    boot: string | null;
  };
  host_difference: { id: Generated<number>; host: string; at: number; difference: number; bytes: Generated<number> };
  host_history: { host: string; whole_since: number; bytes: number };
  host_link: { id: Generated<number>; host: HostName; at: number; became: 'linked' | 'lost' | 'restarted' };
  host_packages: { host: string; hash: string; package_set: number };
  host_policy: { host: HostName; automatic: number; expire_after_ms: number | null };
  host_role: { site: string; host: string; role: string };
  identity: {
    relay: string | null;
    id: HostId;
    host: HostName;
    serial: string;
    not_after: number;
    sealing_key: string;
    superseded: number | null;
    generation: Generated<number>;
  };
  identity_file: {
    site: string;
    instance: InstanceId;
    path: string;
    sha256: Sha256;
    mode: number;
    owner: string;
    grp: string;
    secret: SecretName;
    at: number;
    restore: Generated<number>;
  };
  imported_agent: { sha256: Sha256; role: string; detail: string };
  instance_owner: { instance: InstanceId; site: string; run: RunId; since: number };
  job_record: {
    site: string;
    use: UseName;
    job: JobName;
    state: 'begun' | 'interrupted' | 'succeeded' | 'failed';
    key: string | null;
    run: RunId;
    host: HostName | null;
    assignment: AssignmentId | null;
    accepted: Generated<number>;
    at: number;
    printed: string | null;
    output: string | null;
    earlier_keys: Generated<string>;
    earlier_run: RunId | null;
  };
  lease: { site: string; run: RunId; term: number };
  left_member: { site: string; use: string; host: HostName; successor: HostName | null; run: RunId };
  lock: {
    name: LockName;
    scope: Generated<string>;
    site: string;
    run: RunId;
    term: number;
    holder: InstanceId;
    since: number;
    kept: Generated<number>;
    ended: Generated<number>;
  };
  made_change: {
    id: Generated<number>;
    run: RunId;
    node: string;
    text: number;
    outcome: Outcome;
    corrects: number;
    first: number;
    last: number;
    action: string;
    resource: string;
  };
  migration: { id: string; at: number };
  obeyed_term: { term: number; restored: Generated<number> };
  operator_token: {
    hash: string;
    name: string;
    access: Access;
    created: number;
    expires: number | null;
    last_used: number | null;
    revoked: number | null;
    grants: string | null;
  };
  output_chunk: { stream: number; offset: number; at: number; bytes: Uint8Array };
  output_stream: { key: Generated<number>; host: HostName; of: string; stream: OutputStream; bytes: number };
  pack: {
    hash: Sha256;
    made_from: Sha256;
    kind: PackRow['kind'];
    package: string;
    version: string;
    bytes: number;
    state: PackRow['state'];
    by: string | null;
    at: number;
  };
  pack_list: { at: number };
  package: { id: Generated<number>; name: string; version: string };
  package_in_set: { package: number; package_set: number };
  package_set: { id: Generated<number>; digest: string };
  partial_write: {
    site: string;
    instance: InstanceId;
    resource: string;
    done: 0 | 1;
    catalog: Sha256 | null;
    run: RunId;
  };
  partial_write_before: {
    run: RunId;
    instance: InstanceId;
    resource: string;
    done: 0 | 1;
    catalog: Sha256 | null;
    written_by: RunId;
  };
  relay: {
    name: string;
    url: string;
    token_hash: string;
    token_expires: number;
    pin: string | null;
    revoked: number | null;
  };
  report_mark: { host: HostName; epoch: string; seq: number };
  retention: { one: number; keep_ms: number | null };
  rollback_limit: { site: string; term: number };
  secret: { name: string; version: number; at: number; ciphertext: Uint8Array | null };
  secret_delivery: { host: string; name: string };
  session: {
    hash: string;
    operator: string;
    created: number;
    used: number;
    groups: string | null;
    address: string | null;
  };
  shell: { key: Generated<number>; id: string; tty: number };
  shell_size: { shell: string; number: number; at: number; columns: number; rows: number };
  site_host: { site: string; host: string; labels: string };
  site_mode: { site: string; mode: string };
  site_packages: { site: string; sha256: Sha256 };
  small_blob: { hash: Sha256; content: Uint8Array };
  unused_blob: { hash: Sha256; since: number };
  workflow_record: { kind: string; name: string; body: string };
  write_only: { one: number; since: number };
}
