import { releaseParam, z } from '@rolecall/roles';

/** Parameters of the `java` role. */
export const params = z
  .object({
    /**
     * Major version. The installed runtime is checked against it.
     * @default 17
     */
    version: z.int().min(8).max(99).default(17),
    /**
     * Distribution package to install, and its home directory. Defaults to the headless OpenJDK runtime for `version`.
     */
    package: z
      .object({ name: z.string(), home: z.string().regex(/^\/[^\s]+$/, 'must be an absolute path') })
      .optional(),
    /** Runtime archive to install instead of a package. A `version` alone, such as 17.0.17+10, selects Temurin's JRE. */
    release: releaseParam.optional(),
  })
  .refine((given) => given.package === undefined || given.release === undefined, {
    error: 'set either `package` or `release`, not both',
    path: ['release'],
  });
export type Params = z.output<typeof params>;
