/** Every bound of the wire, in one place; both ends hold them. */

/** No frame is larger. Larger things are blobs, fetched by hash. */
export const MAX_FRAME_BYTES = 256 * 1024;

/** Nesting of JSON that is still parsed: found by a scan before the parser sees the text. */
export const MAX_JSON_DEPTH = 32;

/** The revision of the messages that this release speaks, and the oldest that it still understands. */
export const REVISION = { min: 1, max: 9 } as const;

/** From this revision on agents know packs: `packs` is sent to no older one. */
export const REVISION_OF_PACKS = 2;

/** From this revision on agents know questions whose program may read everything. */
export const REVISION_OF_READING = 3;

/** From this revision on agents leave alone what a resource does not state, and know parameters that older ones refuse. */
export const REVISION_OF_UNSTATED = 3;

/** From this revision on agents are given small catalogs ahead of the work that names them: `catalog` is sent to no older one. */
export const REVISION_OF_GIVEN = 4;

/** From this revision on controllers keep which packages a host has: `packages` is sent to no older one. */
export const REVISION_OF_PACKAGES = 4;

/** From this revision on controllers keep the details of a host: `details` is sent to no older one. */
export const REVISION_OF_DETAILS = 5;

/** From this revision on agents know questions about processes, sockets and journals. */
export const REVISION_OF_LOOKING = 5;

/** From this revision on agents are told from which term on a restored controller works. */
export const REVISION_OF_RESTORED = 6;

/** From this revision on controllers are told which commands a resource took. */
export const REVISION_OF_COMMANDS = 7;

/** From this revision on agents know masked services, newest and absent packages, and hashes of passwords. */
export const REVISION_OF_MASKS = 7;

/** From this revision on agents know updates of all packages as a resource. */
export const REVISION_OF_UPDATES = 7;

/** From this revision on agents know commands into which somebody types. */
export const REVISION_OF_TERMINALS = 8;

/** From this revision on, `welcome` lists the controller's addresses. */
export const REVISION_OF_ADDRESSES = 9;

/** From this revision on, controllers accept the serial numbers and stable names of disks. */
export const REVISION_OF_DISK_IDS = 9;

/** An agent tries each address in turn, for up to ten seconds. */
export const MAX_ADDRESSES = 8;

/** Begins the reason for an unknown fact whose source agents never read, such as a directory service. */
export const NOT_COLLECTED = 'not collected: ';

/** From this revision on, the output of an ad-hoc command can be streamed with flow control: see `window` and `outputRead`. */
export const REVISION_OF_STREAMING = 9;

/** From this revision on, heartbeats say whether the host's disk is full. */
export const REVISION_OF_DISK_STATE = 9;

/** How much of one stream of output is stored. Of a longer one, agents keep the start and the end, with a note in between. */
export const MAX_STREAM_BYTES = 64 * 1024 * 1024;

/** From this revision on, agents know unapproved plans, read-only guards, locked users and exclusive keys. */
export const REVISION_OF_GUARDS = 9;

/** The most that is typed in one message, in bytes. */
export const MAX_TYPED_BYTES = 16 * 1024;

/** Names that dpkg takes, `_` among them; a second architecture stands behind a colon, as in `libc6:i386`. */
export const PACKAGE_NAME = /^[A-Za-z0-9][A-Za-z0-9+._-]{0,199}(:[a-z0-9-]{1,40})?$/;
export const PACKAGE_VERSION = /^\S{1,200}$/;

/** A catalog that is no larger travels in a message, in bytes; others are fetched by their hash. */
export const MAX_GIVEN_BYTES = 32 * 1024;

/** The contract between an agent and a provider in a pack: raised when an older pack could not work any more. */
export const PACK_API = 1;

/** A pack larger than this is refused: the largest provider that comes with the agent has a tenth of it. */
export const MAX_PACK_BYTES = 256 * 1024;

/** A blob larger than this is refused: it is bigger than any runtime or bundle that we serve. */
export const MAX_BLOB_BYTES = 512 * 1024 * 1024;

/** An artifact may be larger than a blob that is held in memory anywhere: it only ever streams. One file of a large database is smaller. */
export const MAX_ARTIFACT_BYTES = 1024 ** 4;

/** A side that hears nothing for this many heartbeats drops the link. */
export const MISSED_BEATS = 3;

/** Why an answer is `unknown` that fits a message by itself, and not with the others. */
export const ANSWERS_TOO_LARGE = 'the answers together are too large for one message';
