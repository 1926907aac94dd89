import { OnHost, Undefined } from './jinja/values.ts';

/** What decides on the host, when its turn comes, whether a task is done. */
export interface Guard {
  /** A condition for the shell, whose words are quoted. */
  readonly shell?: string;
  /** Resources of which one must have changed before. */
  readonly changed?: readonly string[];
}

/** A condition that only the host can judge. */
export class HostCondition extends OnHost {
  readonly label: string;
  readonly guard: Guard;

  constructor(label: string, guard: Guard) {
    super();
    this.label = label;
    this.guard = guard;
  }

  member(name: string): unknown {
    return new Undefined(`${this.label}.${name}`);
  }
}

/** A number or text that only the host knows, and how the shell gets it. */
export class HostValue extends OnHost {
  readonly label: string;
  /** A command substitution, such as `"$(cat '/etc/hostname')"`. */
  readonly shell: string;

  constructor(label: string, shell: string) {
    super();
    this.label = label;
    this.shell = shell;
  }

  member(name: string): unknown {
    return new HostMember(`${this.label}.${name}`);
  }
}

/** Something of which only its name is known here. */
export class HostMember extends OnHost {
  readonly label: string;
  override readonly hint: string;

  constructor(label: string, hint = '') {
    super();
    this.label = label;
    this.hint = hint;
  }

  member(name: string): unknown {
    return new HostMember(`${this.label}.${name}`, this.hint);
  }
}

export const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
/** Only what needs quotes has them: for people. */
const plainly = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : quoted(word));

export const shellWords = (argv: readonly string[]): string => argv.map(quoted).join(' ');

/** What `register` keeps of a task. */
export interface Result {
  /** The resources that the task is. */
  readonly ids: readonly string[];
  /** A program that can be asked again without changing anything. */
  readonly program?: readonly string[] | undefined;
  /** The path that `stat` looks at. */
  readonly path?: string | undefined;
  /** The item of a loop. */
  readonly item?: unknown;
  /** The host was asked before the plan what the program prints. */
  readonly isAsked?: boolean;
  /** What it answered. */
  readonly answer?: { readonly rc: number; readonly stdout: string; readonly stderr: string } | undefined;
}

/** The result of a task, as templates see it. */
export class Registered extends OnHost {
  readonly label: string;
  readonly #result: Result;

  constructor(label: string, result: Result) {
    super();
    this.label = label;
    this.#result = result;
  }

  member(name: string): unknown {
    const { ids, program, path, item, answer } = this.#result;
    const label = `${this.label}.${name}`;
    switch (name) {
      case 'changed':
        return ids.length === 0 ? false : new HostCondition(label, { changed: ids });
      case 'skipped':
        return false;
      case 'item':
        return item ?? new Undefined(label);
      case 'stat':
        if (path !== undefined && this.#result.isAsked) {
          return answer === undefined ? new HostMember(label, this.#hint()) : statOf(answer);
        }
        return path === undefined ? new Undefined(label) : new Stat(label, path);
      case 'failed':
        if (program !== undefined && path === undefined)
          return new HostCondition(label, { shell: `! ${quiet(program)}` });
        return false;
    }
    if (answer !== undefined) return answered(name, answer) ?? new Undefined(label);
    if (this.#result.isAsked) return new HostMember(label, this.#hint());
    if (program === undefined) return new HostMember(label);
    if (name === 'rc') return new HostValue(label, `"$(${quiet(program)}; echo $?)"`);
    return name === 'stdout' ? new HostValue(label, `"$(${shellWords(program)} 2>/dev/null)"`) : new HostMember(label);
  }

  /** A program that comes with the role itself says nothing before the first apply. */
  #hint(): string {
    const line = this.#result.program?.map(plainly).join(' ') ?? 'the program';
    return `, and ${line} does not answer there yet: say what it prints on a host that has it, with readings: { ${this.label}: '…' }`;
  }
}

const quiet = (program: readonly string[]): string => `${shellWords(program)} >/dev/null 2>&1`;

/** Whether a condition runs a program of the playbook. Only those have a quoted name. */
export const runsOwnProgram = (shell: string): boolean => /(\$\(|! )'/.test(shell);

function answered(name: string, { rc, stdout, stderr }: NonNullable<Result['answer']>): unknown {
  const trimmed = stdout.replace(/[\r\n]+$/, '');
  const errors = stderr.replace(/[\r\n]+$/, '');
  const lines = (text: string) => (text === '' ? [] : text.split('\n'));
  const all: Readonly<Record<string, unknown>> = {
    rc,
    stdout: trimmed,
    stderr: errors,
    stdout_lines: lines(trimmed),
    stderr_lines: lines(errors),
  };
  return all[name];
}

/** What is asked before the plan of a path whose size or owner is part of a value. */
export const STAT_FORMAT = '--printf=%s %a %U %G %F';

function statOf({ rc, stdout }: NonNullable<Result['answer']>): Readonly<Record<string, unknown>> {
  if (rc !== 0) return { exists: false };
  const [size, mode, owner, group, ...type] = stdout.trim().split(' ');
  const is = type.join(' ');
  return {
    exists: true,
    size: Number(size),
    mode: String(mode).padStart(4, '0'),
    pw_name: owner,
    gr_name: group,
    isdir: is === 'directory',
    isreg: /^regular/.test(is),
    islnk: is === 'symbolic link',
  };
}

const STAT_TESTS: Readonly<Record<string, string>> = {
  exists: '-e',
  isdir: '-d',
  isreg: '-f',
  islnk: '-L',
  executable: '-x',
};

/** What `stat` finds at a path when the task's turn comes. */
class Stat extends OnHost {
  readonly label: string;
  readonly #path: string;

  constructor(label: string, path: string) {
    super();
    this.label = label;
    this.#path = path;
  }

  member(name: string): unknown {
    const label = `${this.label}.${name}`;
    const test = STAT_TESTS[name];
    if (test !== undefined) return new HostCondition(label, { shell: `[ ${test} ${quoted(this.#path)} ]` });
    const format = { size: '%s', mode: '0%a', pw_name: '%U', gr_name: '%G' }[name];
    return format === undefined
      ? new HostMember(label)
      : new HostValue(label, `"$(stat -c ${quoted(format)} ${quoted(this.#path)} 2>/dev/null)"`);
  }
}
