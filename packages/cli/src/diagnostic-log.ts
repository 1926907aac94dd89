import type { Acceptance } from '@rolecall/protocol/acceptance';
import { ControllerError } from '@rolecall/protocol/controller-error';
import {
  type Diagnostic,
  identityOf,
  mergeDiagnostics,
  needsAttention,
  withAcceptance,
} from '@rolecall/protocol/diagnostic-list';
import type { SourceWarning } from '@rolecall/protocol/source-warning';
import { describeCommandWarning } from './command-warning.ts';
import { isListed } from './views/diagnostic-text.ts';
import { showSource } from './views/source-location.ts';

const MAX_CODES = 10;

/** The warnings and notes that one command has met. Each is printed once, and `--fail-on-warning` counts them all. */
export class DiagnosticLog {
  /** Set by `--diff`. */
  showsAll = false;
  /** Set by `--fail-on-warning`. */
  isStrict = false;
  #all: readonly Diagnostic[] = [];
  #acceptances: readonly Acceptance[] = [];
  #ofSource: { readonly site: string; readonly warnings: readonly SourceWarning[] } = { site: '', warnings: [] };
  /** The hosts that each diagnostic has been printed with. */
  readonly #shown = new Map<string, Set<string>>();

  get all(): readonly Diagnostic[] {
    return this.#all;
  }

  /** Whether `--fail-on-warning` fails the command. */
  get fails(): boolean {
    return this.isStrict && this.#all.some(needsAttention);
  }

  add(diagnostics: readonly Diagnostic[]): void {
    const all = [...this.#all, ...diagnostics.filter(({ severity }) => severity !== 'error')];
    this.#all = mergeDiagnostics(all).map((diagnostic) => withAcceptance(diagnostic, this.#acceptances));
  }

  /** Adds diagnostics that the command has printed itself. */
  addShown(diagnostics: readonly Diagnostic[]): void {
    this.add(diagnostics);
    this.takeUnshown();
  }

  /** Keeps the compiler's warnings for `release`, because the accepted codes are known only once the site is evaluated. */
  hold(site: string, warnings: readonly SourceWarning[]): void {
    this.#ofSource = { site, warnings };
  }

  /** Adds the warnings that were held, and returns them. The acceptances then apply to all of the command's warnings. */
  release(acceptances?: readonly Acceptance[]): readonly Diagnostic[] {
    const { site, warnings } = this.#ofSource;
    this.#acceptances = acceptances ?? this.#acceptances;
    const released = warnings.map((it) =>
      describeCommandWarning(it, { subject: it.at ? showSource(it.at) : site }, acceptances),
    );
    this.hold(site, []);
    this.add(released);
    return released;
  }

  /** Returns what has yet to be printed, and takes it as printed. A repeated warning names only its new hosts. */
  takeUnshown(): readonly Diagnostic[] {
    return this.#all.flatMap((diagnostic) => {
      if (!isListed(diagnostic, this.showsAll)) return [];
      const shown = this.#shown.get(identityOf(diagnostic));
      const hosts = diagnostic.hosts.filter((host) => !shown?.has(host));
      this.#shown.set(identityOf(diagnostic), new Set(diagnostic.hosts));
      return shown === undefined || hosts.length > 0 ? { ...diagnostic, hosts } : [];
    });
  }

  /** Returns the error of `--fail-on-warning`, if there is one. `outcome` describes how far the command got. */
  failure(outcome: string): ControllerError | undefined {
    if (!this.fails) return undefined;
    const open = this.#all.filter(needsAttention);
    const count = open.length === 1 ? '1 warning is' : `${open.length} warnings are`;
    const codes = [...new Set(open.map(({ code }) => code))];
    const named = `${codes.slice(0, MAX_CODES).join(', ')}${codes.length > MAX_CODES ? ', …' : ''}`;
    return new ControllerError(
      'unaccepted_warnings',
      `--fail-on-warning: ${count} not accepted (${named}); ${outcome}`,
      {
        hint: "fix each cause, or add the code and a reason to the site's `acceptWarnings`",
      },
    );
  }
}
