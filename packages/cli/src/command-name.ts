/** Returns the command name, which is the first argument that is neither an option nor an option's value. */
export function findCommandName(argv: readonly string[]): string | undefined {
  const withValue = ['--controller', '--context', '--data', '--token-file', '--token', '--ca'];
  return argv.find((arg, i) => !arg.startsWith('-') && !withValue.includes(argv[i - 1] ?? ''));
}
