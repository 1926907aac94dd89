/** The source package that an agent reports if no installed package has its running kernel. */
export const UNPACKAGED_KERNEL = '(unpackaged-kernel)';
