import type { CodeTable } from '../entry.ts';

/** Warnings from the etcd, MariaDB, PostgreSQL and Redis roles. */
export const STORE_WARNINGS = {
  backup_lacks_key: {
    meaning:
      'The service encrypts its data, and backups omit the key, because a key stored with the data would protect nothing. If the key is lost with the host, no backup can be restored.',
    hint: 'keep a copy of that file and its keys on another host',
  },
  bind_address_missing: {
    meaning:
      'The server binds to an address that its host does not have. That is expected only for a floating address.',
    hint: 'correct settings.bind_address, or add the address to the host',
  },
  clients_locked_out: {
    meaning: 'The apply changes how clients connect to an existing server, so some that work now will be rejected.',
    hint: 'update the clients first',
  },
  data_changes_disk: {
    meaning:
      'A restore or an upgrade puts files on another disk than they were on. That disk may be smaller or slower.',
    hint: 'check that this disk is suitable, or move the files afterwards',
  },
  earlier_backups_left: {
    meaning:
      'PostgreSQL switches to another backup repository. Backups in the previous one are neither copied nor deleted.',
    hint: 'keep the previous `backups` parameter and its secrets for as long as you may need to restore one',
  },
  etcd_quota_full: {
    meaning: 'The database of etcd has reached its quota. It serves reads and deletions, but no other writes.',
    hint: 'raise `quota` or delete keys, then run `systemctl start etcd-defragment` on one member',
  },
  major_upgrade_offered: {
    meaning:
      "The host's repositories offer another major version of the server. The old version may be unable to read data that the new one has written.",
    hint: 'pin the current version, or take a backup and upgrade',
  },
  mariadb_tables_hidden: {
    meaning: 'With lower_case_table_names, MariaDB cannot open databases and tables whose files have capital letters.',
    hint: 'set lower_case_table_names to 0, and give them lowercase names',
  },
  redis_commands_renamed: {
    meaning: 'A Redis server renames commands that the role, replication or Sentinel need.',
    hint: 'remove its rename-command lines, and restrict clients with `users`',
  },
  redis_config_not_saved: {
    meaning:
      'A Redis server could not rewrite its configuration file during a failover, so it may restart in its previous role.',
    hint: 'fix the cause, such as a full disk, and apply again',
  },
  redis_members_differ: {
    meaning:
      'The Redis members have different modules or numbers of databases. A restart or a failover can then lose keys.',
    hint: 'declare the modules and databases in `settings`, and restart the members that differ',
  },
  redis_module_missing: {
    meaning: 'A module in settings.loadmodule is not on the host, and Redis does not start without it.',
    hint: 'install the module first, or correct its path',
  },
  redis_priority_not_restored: {
    meaning:
      'Rolecall changes the priority of a replica to choose the next primary, and could not change it back. That affects later failovers.',
    hint: 'set its replica-priority back once it responds',
  },
  redis_sentinel_down: {
    meaning: 'A sentinel did not respond, so its settings may be out of date.',
    hint: 'apply again once it is back',
  },
  redis_settings_not_shared: {
    meaning:
      'One Redis member has settings that the others do not get, so the cluster would behave differently after a failover.',
    hint: 'declare them in `settings`',
  },
  redis_stops_evicting: {
    meaning:
      "A hand-made Redis server evicts keys when it is full. The role's default is to reject writes, so that no key is lost.",
    hint: 'set `maxMemoryPolicy` to keep evicting',
  },
  redis_versions_differ: {
    meaning: 'A Redis replica may be unable to read the data of a primary from a later release series.',
    hint: 'upgrade the older members',
  },
  volume_partly_guarded: {
    meaning:
      'The start guard detects an old copy of the data directory, but not of a separate volume with WAL or a tablespace.',
    hint: 'always revert all volumes of a member together',
  },
  wal_not_archived: {
    meaning: "PostgreSQL's latest changes are not in the backup repository, so a restore cannot bring them back.",
    hint: 'check the repository, and keep the previous data until you know that nothing is missing',
  },
} as const satisfies CodeTable;
