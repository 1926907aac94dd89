import { type DiagnosticText, diagnostic } from './diagnostic.ts';

/** The options of built-in kinds that hold a program and its arguments. A container's `command` goes to its entry point. */
export const ARGV_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  assert: ['command'],
  command: ['argv', 'unless'],
  file: ['validate'],
  guardedFile: ['apply', 'validate'],
  liveSettings: ['command'],
  reboot: ['command'],
  service: ['reloadCommand'],
  timer: ['argv'],
  wait: ['command'],
};

const OPERATOR = /^(\|\|?|&&|[12]?>>?(\/\S+)?|2>&1|<)$/;
/** Programs that take operators as arguments, or pass them on to a shell. */
const ACCEPTS_OPERATORS = /(^|\/)((ba|da|s|z)?sh|\[|test|expr|tr|nft|watch|parallel|--compare-versions)$/;
/** The next argument is a delimiter or a pattern. */
const TAKES_TEXT = /^(-[a-z]*[dFte]|-s|--[a-z-]*(delimiter|separator)|[ef]?grep)$/;
const SHELL_SYNTAX = /[|&;<>$`*?~'"\\(){}\n]|^\w+=|^(cd|export|source) /;
const MAX_SHOWN = 120;

const quote = (text: string): string => (/['\\\n]/.test(text) ? JSON.stringify(text) : `'${text}'`);

/** Returns the array to write instead of a command line, as TypeScript. */
export function argvFor(line: string): string {
  if (line.length > MAX_SHOWN) return "['sh', '-c', '…']";
  const args = SHELL_SYNTAX.test(line) ? ['sh', '-c', line] : line.trim().split(/\s+/);
  return `[${args.map(quote).join(', ')}]`;
}

/** A space in a directory's name, as in `/opt/My App/run`, does not make a command line. */
const isLine = (program: string): boolean => (/^\.*\//.test(program) ? /\s([-/|&>]|[^/]*$)/ : /\s/).test(program);

function findShellWord(argv: readonly string[]): string | undefined {
  if (/^(\w+=.*|cd|export|source)$/.test(argv[0] ?? '')) return argv[0];
  const index = argv.findIndex((arg, at) => OPERATOR.test(arg) && !isText(argv, at));
  return index < 0 || argv.slice(0, index).some((arg) => ACCEPTS_OPERATORS.test(arg)) ? undefined : argv[index];
}

function isText(argv: readonly string[], index: number): boolean {
  if (argv[index] === '&&') return false;
  const lastOperand = argv.slice(0, index).findLast((arg) => !arg.startsWith('-'));
  return [argv[index - 1], lastOperand].some((arg) => TAKES_TEXT.test(arg ?? ''));
}

/** Returns a warning if an argument array was written as if a shell would read it. */
export function shellLineWarning(argv: readonly string[]): DiagnosticText | undefined {
  const [program = ''] = argv;
  if (isLine(program)) {
    const shown = quote(program.length > MAX_SHOWN ? `${program.slice(0, MAX_SHOWN)}…` : program);
    const line = [program, ...argv.slice(1).map((arg) => (/\s/.test(arg) ? quote(arg) : arg))].join(' ');
    return diagnostic(
      'shell_line',
      `${shown} is taken as the name of a program, because no shell is used`,
      `write ${argvFor(line)}`,
    );
  }
  const word = findShellWord(argv)?.slice(0, MAX_SHOWN);
  return word ? diagnostic('shell_line', `${quote(word)} needs a shell, but none is used`) : undefined;
}
