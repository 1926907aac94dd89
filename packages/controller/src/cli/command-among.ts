/** The command's name: the first word that is neither an option nor the value of one. */
export function commandAmong(argv: readonly string[]): string | undefined {
  const withValue = ['--controller', '--data', '--token', '--ca'];
  return argv.find((word, i) => !word.startsWith('-') && !withValue.includes(argv[i - 1] ?? ''));
}
