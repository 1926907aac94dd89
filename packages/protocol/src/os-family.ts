/** Distributions in one family share a package manager and a file layout. */
export const OS_FAMILIES = ['debian', 'rhel'] as const;
export type OsFamily = (typeof OS_FAMILIES)[number];

/** The values of `ID` in /etc/os-release that belong to the RHEL family. */
export const RHEL_IDS: readonly string[] = ['rhel', 'rocky', 'almalinux', 'centos', 'ol'];

/** Returns the family for the fact `os.id`. Any host outside the RHEL family needs dpkg in order to enroll. */
export const familyOfOs = (id: string): OsFamily => (RHEL_IDS.includes(id) ? 'rhel' : 'debian');
