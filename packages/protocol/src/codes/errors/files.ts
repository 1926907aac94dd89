import type { CodeTable } from '../entry.ts';

/** Errors in reading and changing files on hosts. */
export const FILE_ERRORS = {
  attributes_failed: {
    meaning: "A file's ACL and extended attributes could not be preserved.",
    hint: 'check that the file system supports them and has free space',
  },
  bad_key: {
    meaning: 'A key in a configuration file has an invalid name, or a private key cannot be used.',
    hint: 'correct the key in the site',
  },
  bad_path: {
    meaning: 'A path is not absolute, or contains `.` or `..`.',
    hint: 'use a plain absolute path',
  },
  bad_value: {
    meaning: "The file's format cannot hold this value.",
    hint: 'change the value, or manage the whole file with `content`',
  },
  file_failed: {
    meaning: 'An operation on a file failed on the host.',
    hint: 'fix the cause on the host, and try again',
  },
  file_protected: {
    meaning: 'The file is immutable or append-only.',
    hint: 'find out why it is protected before you remove the attribute',
  },
  file_too_large: {
    meaning: 'The file is too large to edit in place.',
    hint: 'manage the whole file, or change it with a command',
  },
  folder_too_large: {
    meaning: 'The directory has too many entries to list.',
    hint: 'remove entries, or manage a smaller directory',
  },
  in_the_way: {
    meaning: 'Something that this resource does not manage would be overwritten or deleted.',
    hint: 'inspect it on the host, then move it away or change the site',
  },
  invalid_content: {
    meaning: "A file's new content failed its validation command, so the file is unchanged.",
    hint: 'correct the content in the site',
  },
  link_in_path: {
    meaning: 'The path leads through a symbolic link that Rolecall does not follow.',
    hint: 'use the real path',
  },
  link_loop: {
    meaning: 'The path has too many levels of symbolic links.',
    hint: 'remove the loop of links on the host',
  },
  many_names: {
    meaning: 'The file has several hard links, and a change would affect all of them.',
    hint: 'remove the other links or the file, and apply again',
  },
  mounted: {
    meaning: 'A directory that would be deleted contains a mount point.',
    hint: 'unmount it, and apply again',
  },
  no_directory: {
    meaning: 'The directory for a file does not exist.',
    hint: 'declare the directory before the file',
  },
  no_file: {
    meaning: 'The file does not exist on the host.',
    hint: 'check the path, or declare what creates the file first',
  },
  no_folder: {
    meaning: 'A parent directory does not exist.',
    hint: 'declare the directory before its contents',
  },
  no_format: {
    meaning: 'Rolecall cannot tell the format of the file whose keys it should edit.',
    hint: 'set `format` on the resource',
  },
  no_place: {
    meaning: 'A key cannot be set without changing other values in the file.',
    hint: 'check whether the key or one of its parents is an alias, a string or a list',
  },
  no_target: {
    meaning: 'The target of a link is missing or unsuitable.',
    hint: 'correct the target, or declare it before the link',
  },
  not_a_directory: {
    meaning: 'A resource needs a directory, but something else is at that path.',
    hint: 'move it away, or choose another path',
  },
  not_a_file: {
    meaning: 'A resource needs a regular file, but something else is at that path.',
    hint: 'move it away, or choose another path',
  },
  not_a_folder: {
    meaning: 'A part of the path exists, but is not a directory.',
    hint: 'move it away, or choose another path',
  },
  not_a_link: {
    meaning: 'The path of a link holds something that is not a link.',
    hint: 'move it away, or choose another path',
  },
  not_empty: {
    meaning: 'A directory or database that must be empty has contents.',
    hint: 'inspect the contents, then move them away or choose another place',
  },
  not_its_own: {
    meaning: 'The path belongs to another user than expected.',
    hint: 'find out who created it, then correct its owner or move it away',
    manual: 'how-to/apply/when-something-fails',
  },
  not_text: {
    meaning: 'The file is not text, so its lines cannot be edited.',
    hint: "check the path and the file's encoding, or manage the whole file",
  },
  read_only: {
    meaning: 'The path is on a read-only file system.',
    hint: 'find out why it is read-only, then remount it or choose another path',
  },
  same_line: {
    meaning: 'Two resources change the same line of a file.',
    hint: 'declare only one of them, or use patterns that match different lines',
  },
  unparsable: {
    meaning: "The file's existing content cannot be parsed, so it is unchanged.",
    hint: 'fix the file by hand, or manage the whole file with `content`',
  },
  unreadable: {
    meaning: 'A file could not be read, or changed while it was being read.',
    hint: 'check its path and permissions, and try again',
  },
  unsafe_folder: {
    meaning: 'Another user controls a directory in the path, and could redirect the change.',
    hint: 'make the directory owned and writable only by root, or choose another path',
    manual: 'how-to/apply/when-something-fails',
  },
  unwritable: {
    meaning: 'A file could not be written.',
    hint: 'check its directory, its permissions and the free space',
  },
} as const satisfies CodeTable;
