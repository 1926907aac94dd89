const SIGNS_OF_SECRETS: readonly RegExp[] = [
  /PRIVATE KEY|AGE-SECRET-KEY|PuTTY-User-Key/,
  /(pass(word|wd|phrase)(?!authentication)|secret|token|(pass|pwd?|credentials?|psk|community|auth(orization)?|keys?)(?![a-z]))[\w-]{0,40}["'\]]{0,2}([ \t]*[:=>,(]\s*|[ \t]+)\S/i,
  /:\/\/[^\s/@]{1,300}@/,
  /\$(\d[a-z]?|g?y|apr1|argon2\w*)\$|\{S?SHA\}|identified by|bearer\s/i,
  /\s-p\S|\s(-u|--user)\s*\S{1,100}:\S|\b(sshpass|chpasswd|redis-cli|ldap[a-z]+|sqlplus|smbclient|lftp|ipmitool)\b/,
  // A Go data source name, a UUID, and lines of .pgpass and of PgBouncer's user list.
  /:\S{1,200}@(tcp|unix)\(|\b[\da-f]{8}(-[\da-f]{4}){3}-|^[^\s:]+:(\d+|\*)(:[^\s:]+){3}$|^"[^"\n]+" "[^"\n]+"/im,
  // A long run of letters and digits is probably a token.
  /(?<![\w+])(?=[\w+]*\d)(?=[\w+]*[a-z])[\w+]{20,}/i,
];

/** Whether text may contain a password or a private key. A false alarm only makes the generated site less readable. */
export function looksSecret(text: string): boolean {
  const rest = text.replace(/-----BEGIN (CERTIFICATE|PGP PUBLIC KEY BLOCK)-----[^-]*-----END \1-----|\bNOPASSWD:/g, '');
  return SIGNS_OF_SECRETS.some((pattern) => pattern.test(rest));
}

/** Whether a file's name or permissions suggest a secret. sudo requires private files, whatever they contain. */
export const isPrivateFile = (path: string, mode: number): boolean =>
  /secret|passw|token|credential|private|pgpass|[._]key$|\.env$/i.test(path) ||
  ((mode & 0o004) === 0 && !path.startsWith('/etc/sudoers'));
