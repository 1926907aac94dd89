import type { CodeTable } from '../entry.ts';

/** Errors of packages, repositories, artifacts and images. */
export const PACKAGE_ERRORS = {
  archive_refused: {
    meaning: 'The archive is invalid or has an unsafe entry, so nothing was unpacked.',
    hint: 'if you trust the archive, repack it without that entry',
    manual: 'how-to/sites/artifacts#troubleshooting',
  },
  artifact_failed: {
    meaning: 'An artifact could not be unpacked.',
    hint: "check the archive, and the host's free memory and disk space",
  },
  fetch_timeout: {
    meaning: "An artifact's download took longer than its time limit.",
    hint: 'apply again to resume it, or raise `timeoutMs`',
  },
  key_expired: {
    meaning: "The repository's signing key has expired.",
    hint: 'update the key in the site',
  },
  module_stream: {
    meaning: 'Another stream of this dnf module is already enabled.',
    hint: 'migrate any data, then switch the stream on the host',
  },
  no_artifact: {
    meaning: 'The controller does not have an artifact that is needed.',
    hint: 'upload it; see: controller artifacts add --help',
    manual: 'how-to/sites/artifacts#troubleshooting',
  },
  no_engine: {
    meaning: 'The container engine is not installed.',
    hint: 'declare the engine before the resources that use it',
  },
  no_image: {
    meaning: 'The file is not a valid image archive.',
    hint: 'create an uncompressed archive with skopeo, podman save or docker save',
  },
  no_key: {
    meaning: 'The key file of a repository or a DNS update does not exist.',
    hint: 'declare the key file before this resource',
  },
  not_fetched: {
    meaning: 'A download failed.',
    hint: 'check the address and the network, and try again',
    manual: 'how-to/sites/artifacts#troubleshooting',
  },
  not_locked: {
    meaning: 'The site names a download or an image tag that is not in its `rolecall.lock`.',
    hint: 'commit the lock file together with the site',
    manual: 'how-to/sites/artifacts',
  },
  not_resolved: {
    meaning: 'The packages for an offline export could not be resolved.',
    hint: 'refresh the package lists on the host, and export again',
  },
  other_image: {
    meaning: 'The expected container image is not on the host or in the archive.',
    hint: "check the image's name and ID",
  },
  other_python: {
    meaning: 'The existing virtual environment uses another Python.',
    hint: 'set `python` to its interpreter, or move the environment away',
  },
  over_quota: {
    meaning: "The controller's artifact store would exceed its quota.",
    hint: 'raise the quota, or free space with: controller artifacts prune',
    manual: 'how-to/sites/artifacts#manage-stored-artifacts',
  },
  package_absent: {
    meaning: 'A package needs a package that the site declares absent.',
    hint: 'remove one of the two declarations',
  },
  package_duplicate: {
    meaning: 'An interrupted transaction left two versions of a package installed.',
    hint: 'run "dnf remove --duplicates" on the host',
  },
  package_held: {
    meaning: 'The change would affect a package that is on hold.',
    hint: 'declare `hold` for it, or release the hold on the host',
  },
  package_limit: {
    meaning: 'The transaction has too many packages for Rolecall to plan.',
    hint: 'run the package manager on the host for a change of this size',
  },
  package_lock: {
    meaning: 'Another program is using the package manager.',
    hint: 'wait until it has finished, then apply again',
  },
  package_metadata: {
    meaning: "dnf could not get a repository's metadata, or download a package.",
    hint: 'check that the host can reach its repositories',
  },
  package_name: {
    meaning: 'A name is not a valid Debian package name.',
    hint: 'correct the name',
  },
  package_needed: {
    meaning: 'The change would remove a package that is declared, or that the site did not ask to remove.',
    hint: 'declare packages that can be installed together, or declare the other one absent',
    manual: 'how-to/sites/packages#replace-a-conflicting-package',
  },
  package_not_found: {
    meaning: 'No repository has the package in that version.',
    hint: "check the name, the version and the host's repositories",
  },
  package_pinned: {
    meaning: 'A package needs another version of a package than the site declares.',
    hint: 'declare versions that work together',
  },
  package_unfinished: {
    meaning: 'Some packages are only half installed.',
    hint: 'run "dpkg --audit" on the host, and repair the packages that it lists',
    manual: 'how-to/sites/packages',
  },
  package_unplanned: {
    meaning: 'The package transaction now needs steps that the plan did not show, so nothing was changed.',
    hint: 'run the command again to review the new transaction',
    manual: 'how-to/sites/packages',
  },
  package_virtual: {
    meaning: 'The name belongs to a virtual package.',
    hint: 'name the package that provides it',
  },
  repository_exists: {
    meaning: 'The repository conflicts with a file that Rolecall did not write.',
    hint: 'choose another name, or remove that file on the host',
  },
  sources_contradict: {
    meaning: 'The host already has this repository with other settings.',
    hint: 'remove the other entry, or use the same key in both',
  },
  too_long: {
    meaning: 'A name is too long for a tar archive.',
    hint: 'use a shorter name',
  },
  too_many_uploads: {
    meaning: 'The controller has too many unfinished uploads.',
    hint: 'resume the uploads that are shown by: controller artifacts list',
  },
  unseen: {
    meaning: "An offline export cannot determine an instance's downloads.",
    hint: 'specify a similar host with --like, or skip the instance with --partial',
  },
  upload_busy: {
    meaning: 'The artifact is already being uploaded.',
    hint: 'try again in a minute',
  },
  version_taken: {
    meaning: 'This version of the artifact is already stored with other content.',
    hint: 'use a new version',
  },
  would_lose_files: {
    meaning: 'Unpacking the artifact would delete files that were added or changed since.',
    hint: 'move the directory away, or declare another `version`',
  },
  wrong_hash: {
    meaning: 'The content does not match its expected checksum.',
    hint: 'find out why it differs before you change the checksum',
  },
  wrong_offset: {
    meaning: 'An upload was resumed at the wrong position.',
    hint: 'run the upload again',
  },
  wrong_size: {
    meaning: 'A file does not have its expected size.',
    hint: 'check that the file is complete and not changing, and try again',
  },
} as const satisfies CodeTable;
