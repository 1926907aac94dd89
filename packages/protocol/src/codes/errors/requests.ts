import type { CodeTable } from '../entry.ts';

/** Errors that any command or API request can have. */
export const REQUEST_ERRORS = {
  ambiguous: {
    meaning: 'The name matches more than one site, backup or grant.',
    hint: 'specify which one you mean',
  },
  bad_facts: {
    meaning: 'The file of saved facts cannot be read.',
    hint: 'save the facts of real hosts with --save-facts, and start from that file',
  },
  busy: {
    meaning: 'The controller or a host has too many requests in progress.',
    hint: 'try again in a moment',
  },
  disk_full: {
    meaning: 'A disk of the controller or of a host is full.',
    hint: 'free some space, and try again',
    manual: 'how-to/apply/when-something-fails#a-disk-is-full',
  },
  exists: {
    meaning: 'The directory, site or secret that would be created already exists.',
    hint: 'choose another name or directory',
  },
  http: {
    meaning: "The controller's address answered with an unexpected HTTP status.",
    hint: 'check the address, and any proxy in front of the controller',
  },
  internal: {
    meaning: 'Rolecall failed unexpectedly.',
    hint: 'check the log of the controller or the agent, and report this if it looks like a bug',
  },
  invalid: {
    meaning: 'A form in the web console has an invalid value.',
    hint: 'correct the value',
  },
  link_lost: {
    meaning: 'The web console lost its connection before the controller responded.',
    hint: 'check whether the request succeeded before you retry',
  },
  malformed: {
    meaning: 'A request or message is invalid.',
    hint: 'correct the value that the message names',
  },
  name_taken: {
    meaning: 'The name is already in use.',
    hint: 'choose another name',
  },
  no_controller: {
    meaning: 'No controller could be reached, or the directory has no controller data.',
    hint: 'check that the controller is running, and its address or data directory',
  },
  not_found: {
    meaning: 'The requested item does not exist, or is outside your access.',
    hint: 'check the name',
  },
  timed_out: {
    meaning: 'A command on a host, or a request to the controller, took too long.',
    hint: 'check whether it had an effect, then try again with a longer timeout',
  },
  too_large: {
    meaning: "A size or a count exceeds one of Rolecall's limits.",
    hint: 'reduce it to the limit',
  },
  unaccepted_warnings: {
    meaning: 'The command ran with `--fail-on-warning`, and met a warning that the site does not accept.',
    hint: "fix each cause, or add the code and a reason to the site's `acceptWarnings`",
  },
  usage: {
    meaning: "The command's arguments, options or input are invalid.",
    hint: 'add --help to the command for its usage',
  },
  wrong_method: {
    meaning: 'The route does not support this HTTP method.',
    hint: 'use the method that the message names',
  },
} as const satisfies CodeTable;
