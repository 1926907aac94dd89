/** Prefix of the stderr message if the program could not be started in the sandbox. */
export const NOT_STARTED = 'rolecall: not started: ';

/** Follows {@link NOT_STARTED} if the kernel lacks mount_setattr(2). */
export const OLD_KERNEL = 'read-only mounts need Linux 5.12';

/** Prefix of the stderr message if the tracer saw a write fail on the read-only file system. */
export const WRITE_REFUSED = 'rolecall: write refused: ';
