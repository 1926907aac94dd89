import type { Host } from '../contract/host.ts';

/** Names the properties of these files that a snapshot lacks. */
export async function unsavedProperties(host: Host, paths: readonly string[]): Promise<string | undefined> {
  if (paths.length === 0) return undefined;
  const check = async (property: string, command: readonly string[], pattern: RegExp): Promise<string[]> => {
    const result = await host.query([...command, '--', ...paths]).catch(() => undefined);
    if (result?.exitCode !== 0) return [`${property}, if any (${command[0]} is missing or failed)`];
    return pattern.test(result.stdout) ? [property] : [];
  };
  const lost = [
    ...(await check('hard links', ['stat', '--format=%h'], /^(?!1$)\d/m)),
    // With SELinux, every file has a label, and a restored file gets one from the policy.
    ...(await check('extended attributes', ['getfattr', '-h', '-m', '-'], /^(?!security\.selinux$)\w/m)),
  ];
  return lost.length === 0 ? undefined : `the files' ${lost.join(' and ')}`;
}
