import type { CodeTable } from '../entry.ts';

/** Warnings from the roles that store data. */
export const DATABASE_WARNINGS = {
  bucket_stays_public: {
    meaning: 'The site no longer declares anonymous access to a bucket, but MinIO still allows it.',
    hint: "declare the bucket with anonymous: 'none'",
  },
  cron_may_delete_snapshots: {
    meaning:
      "A cron job runs its own Cassandra backups. If it calls `nodetool clearsnapshot` without a tag, it also deletes the role's snapshots.",
    hint: 'remove the cron job, or make it clear only its own tag',
  },
  cron_runs_repairs: {
    meaning: 'Both a cron job and the role run repairs, which can overlap and fail.',
    hint: "remove the cron job, or set repair: 'never'",
  },
  host_reinstalled: {
    meaning:
      "The host has a new system disk, but kept its data. The start guard's record is gone, so Rolecall cannot tell whether that data is the latest copy.",
    hint: 'check that the right volumes are mounted',
  },
  incremental_backups_kept: {
    meaning:
      'Cassandra keeps a link to every file that it flushes. Unless another tool deletes them, the disks fill up.',
    hint: 'remove incremental_backups from `settings`, unless another tool deletes those files',
  },
  indexes_without_replicas: {
    meaning: 'An index without replicas is unavailable while a node with one of its shards restarts.',
    hint: 'first set their number_of_replicas to 1',
  },
  java_untested: {
    meaning: 'The server starts on this version of Java, but its makers do not test it there.',
    hint: 'use a tested version of Java',
    isNote: true,
  },
  kms_key_changed: {
    meaning:
      'MinIO reads its KMS key only when it starts. With another key, it cannot read the data that the previous key encrypted.',
    hint: 'if you still need that data, put the previous key back before MinIO restarts',
  },
  login_not_verified: {
    meaning: "The role logs in to the server over TLS, but has no CA with which to verify the server's certificate.",
    hint: 'set clientTls.ca',
  },
  member_down_too_long: {
    meaning: 'The member was down for longer than tombstones are kept, so starting it would bring deleted rows back.',
    hint: 'replace the member',
  },
  member_restore_unfinished: {
    meaning: 'A restore has started on this member and has not finished, so data may be missing.',
    hint: 'repeat the `controller restore` command to finish it',
  },
  possible_downgrade: {
    meaning:
      'A version has no date, so Rolecall cannot tell which release is older. A downgrade can make objects unreadable.',
    hint: "check that yourself, and include the release's date in `release.version`",
  },
  repair_overdue: {
    meaning: 'No repair has succeeded within the time that tombstones are kept, so deleted rows may reappear.',
    hint: 'check journalctl -u cassandra-repair -u cassandra-repair-again, then run systemctl start cassandra-repair',
  },
  replicas_need_repair: {
    meaning: 'A new replica has no data until it is repaired, so reads from it may miss rows.',
    hint: 'let the repair finish on every member before you rely on reads',
  },
  repository_two_writers: {
    meaning:
      'Snapshot policies are restored with the cluster. If the old cluster still writes to the same repository, the two can corrupt it.',
    hint: 'if the old cluster still runs, declare those repositories `readonly`',
  },
  root_access_keys_lost: {
    meaning: "The access keys of MinIO's root account work only while that account keeps its name.",
    hint: 'keep the previous `root.user`, or give those clients the keys of a user in `users`',
  },
  server_feature_deprecated: {
    meaning:
      'The server reports that the cluster uses a deprecated feature. It does not block the upgrade, but may behave differently afterwards.',
    hint: 'read the breaking changes of the new version',
  },
  server_setting_removed: {
    meaning:
      'The role has removed a setting that was made on the server, because it would keep the cluster from recovering.',
    hint: 'set it again if you still need it',
  },
  single_copy_lost: {
    meaning: 'A keyspace with one copy of each row loses the rows of a member that is replaced.',
    hint: 'to keep them, bring the member back or restore a backup',
  },
  snapshot_aborted: {
    meaning: 'An interrupted backup had left a snapshot running. The next backup has aborted it.',
    hint: 'if this happens often, find out what interrupts the backups',
    isNote: true,
  },
  start_needs_repository: {
    meaning: 'The server does not start if it cannot read the directory of the backup repository.',
    hint: 'while that storage is down, set `backups: false` for this use',
  },
  takeover_drops_settings: {
    meaning: "The role replaces an existing server's configuration, and does not carry over some of it.",
    hint: 'add what you need to the site before you apply it',
  },
  undeclared_access_kept: {
    meaning:
      'The site no longer declares a user or a policy. The role does not delete those, so it still gives access.',
    hint: "remove it with the server's own client",
  },
  undeclared_item_kept: {
    meaning: 'The site no longer declares something inside the server. The role leaves it as it is.',
    hint: "if you don't need it, remove it with the server's own client",
    isNote: true,
  },
  update_check_enabled: {
    meaning:
      'MinIO asks dl.min.io for new releases. The role turns that off only in new clusters, because all members must restart together for it.',
    hint: "set settings.MINIO_UPDATE to 'off', which restarts all members",
    isNote: true,
  },
  upgrade_drops_node_roles: {
    meaning:
      'In Elasticsearch 6, every node can search remote clusters and run machine learning jobs. Later versions need a node role for each.',
    hint: 'if you use that feature, add it to `roles`',
  },
  upgrade_unfinished: {
    meaning: 'The members run the new version, but the upgrade has steps left.',
    hint: 'repeat the `controller upgrade` command',
  },
  version_unmaintained: {
    meaning: "The server's makers no longer publish security fixes for this version.",
    hint: 'upgrade to a maintained version',
  },
  writes_blocked: {
    meaning: 'A reindex has failed while writes to the index were blocked, and clients still cannot write to it.',
    hint: "remove the index's setting index.blocks.write",
  },
} as const satisfies CodeTable;
