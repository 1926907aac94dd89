/** The source package that an agent reports if no installed package has its running kernel. */
export const UNPACKAGED_KERNEL = '(unpackaged-kernel)';

/** The source package that an agent reports if it could not find out which processes use replaced files. */
export const UNSCANNED_PROCESSES = '(unscanned-processes)';
