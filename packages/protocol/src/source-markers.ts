/** The source package that an agent reports if no installed package has its running kernel. */
export const UNPACKAGED_KERNEL = '(unpackaged-kernel)';

/** The source package that an agent reports if it could not find out which processes use replaced files. */
export const UNSCANNED_PROCESSES = '(unscanned-processes)';

/**
 * The source package whose `binaries` name the source packages that do not come from the host's release. If it is
 * missing, the origin of every package is unknown.
 */
export const FOREIGN_SOURCES = '(foreign-sources)';
