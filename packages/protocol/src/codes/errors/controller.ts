import type { CodeTable } from '../entry.ts';

/** Errors in installing, running and backing up the controller. */
export const CONTROLLER_ERRORS = {
  backup_busy: {
    meaning: 'Another backup of the controller is in progress.',
    hint: 'wait for it to finish',
  },
  bad_database_url: {
    meaning: 'The database URL is invalid.',
    hint: 'correct the URL',
    manual: 'how-to/controller/high-availability',
  },
  bad_integrations: {
    meaning: "The controller's integrations file is invalid.",
    hint: 'correct the file that --integrations names',
  },
  cannot_listen: {
    meaning: 'The controller cannot listen on its address.',
    hint: 'check the address, and the permission to use the port or socket',
  },
  copy_differs: {
    meaning: 'The copy of the store differs from the original, so nothing was changed.',
    hint: 'keep using the original store, and report this as a bug',
  },
  damaged: {
    meaning: 'A backup, an export or a stored file is damaged or incomplete.',
    hint: 'get or create the file again',
  },
  damaged_store: {
    meaning: "The controller's store is damaged.",
    hint: 'run: controller doctor',
    manual: 'how-to/backups/back-up-the-controller#when-the-store-is-damaged',
  },
  data_in_use: {
    meaning: 'A running controller is using the data directory or the database.',
    hint: 'stop that controller first',
  },
  database_unreachable: {
    meaning: 'The controller cannot connect to PostgreSQL.',
    hint: 'check the URL, that the server is running, and that pg_hba.conf admits this machine',
  },
  handover_failed: {
    meaning: 'The standby did not take over.',
    hint: 'check its log, and run: controller controllers status',
  },
  incomplete: {
    meaning: "The controller's backup would lack files, or was interrupted.",
    hint: "check the data directory and the controller's log, and back up again",
  },
  missing_key: {
    meaning: "A key file that the controller's data depends on is missing.",
    hint: 'put the file back from a backup or from another controller',
  },
  mount_point: {
    meaning: 'A backup cannot be restored directly into a mount point.',
    hint: 'restore into a subdirectory',
  },
  newer_store: {
    meaning: 'The store was written by a later release.',
    hint: 'run that release, or choose another store',
  },
  no_standby: {
    meaning: 'There is no standby that can take over.',
    hint: 'list the controllers with: controller controllers status',
    manual: 'how-to/controller/high-availability',
  },
  no_systemd: {
    meaning: 'The controller cannot be installed as a service, because this machine does not run systemd.',
    hint: 'use your own process supervisor to run: controller serve',
  },
  not_root: {
    meaning: 'Installing the service requires root.',
    hint: 'run the command with sudo',
  },
  not_started: {
    meaning: "The controller's service was installed, but failed to start.",
    hint: 'fix the error in its log',
  },
  older_store: {
    meaning: 'The database has the schema of an earlier release.',
    hint: 'use that release, or start a controller of this release once',
  },
  other_format: {
    meaning: 'The file is not a controller backup that this release can read.',
    hint: 'check the file, and restore it with the release that created it',
  },
  packaged: {
    meaning: 'The service was installed by a system package.',
    hint: 'remove it with the package manager',
  },
  port_in_use: {
    meaning: "Another program is using the controller's port.",
    hint: 'stop that program, or choose another port with --port',
  },
  program_failed: {
    meaning: 'A program that the controller runs, such as git, failed.',
    hint: "fix the cause on the controller's machine, and try again",
  },
  standby: {
    meaning: 'This controller is a standby, and does not serve requests.',
    hint: "use the leader's address, or give the addresses of all controllers",
  },
  store_closed: {
    meaning: 'The controller has stopped, or is no longer the leader.',
    hint: 'try again',
  },
  systemctl: {
    meaning: "A systemctl command failed while managing the controller's service.",
    hint: 'check "systemctl status" on this machine',
  },
  too_old: {
    meaning: 'The controller is from an earlier release that cannot do this.',
    hint: 'upgrade the controller',
  },
  unknown_table: {
    meaning: "The database lacks one of Rolecall's tables, or has a table that is not Rolecall's.",
    hint: 'move your own tables to another database or schema',
  },
  unsuitable_database: {
    meaning: "The PostgreSQL server or database does not meet the controller's requirements.",
    hint: 'change the setting that the message names, or use another database',
    manual: 'how-to/controller/high-availability',
  },
  wrong_database: {
    meaning: 'The data directory and the database do not belong together, or the database is empty or out of date.',
    hint: 'check the database URL and the data directory',
    manual: 'how-to/controller/high-availability',
  },
  wrong_key: {
    meaning: 'The key or passphrase does not decrypt this data.',
    hint: 'use the key or passphrase that the data was encrypted with',
  },
  wrong_origin: {
    meaning: 'The backup was written by another controller, or is a copy of an older backup.',
    hint: 'check who can write to the repository, and choose another backup',
  },
} as const satisfies CodeTable;
