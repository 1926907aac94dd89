import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from '@rolecall/resources';
import { REQUEST } from '../../runner/request.ts';
import { explained } from '../files/failure.ts';
import { type Folders, type Places, sparesOf } from './places.ts';
import { Spare } from './spare.ts';
import { fitsSpare, type RunnerWords } from './unit.ts';

/** This file in a command's folder names the unit of the spare that runs it. Like the unit, it is gone after a boot. */
const UNIT = 'unit';

/** `stuck`: the spare has not answered, and may still take the request. */
export type Handover = 'taken' | 'not taken' | 'stuck';

/** Keeps one spare runner while more commands are expected. A spare only saves time: where none works, a command gets a runner of its own. */
export class Spares {
  readonly #folders: Folders;
  readonly #runner: RunnerWords;
  #spare: Spare | undefined;
  #isWanted = false;

  constructor(folders: Folders, runner: RunnerWords) {
    this.#folders = folders;
    this.#runner = runner;
  }

  /** Removes the sockets of a former agent. */
  clear(): void {
    rmSync(sparesOf(this.#folders), { recursive: true, force: true });
  }

  /** A spare that is no longer wanted stays for the command at hand, and is not replaced. */
  keep(isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.#refill();
  }

  dismiss(): void {
    this.#isWanted = false;
    this.#take()?.dismiss();
  }

  /** Offers a command to the spare. Its request must already be written. */
  async handOver(command: Command, places: Places): Promise<Handover> {
    if (!fitsSpare(command) || this.#spare?.isOver !== false) return 'not taken';
    // This comes first, because a cancel must find the unit as soon as the request is taken.
    noteUnit(places, this.#spare.unit);
    const hasAnswered = await this.#take()?.give(places.memory);
    this.#refill();
    if (!existsSync(join(places.memory, REQUEST))) return 'taken';
    if (hasAnswered !== true) return 'stuck';
    rmSync(join(places.memory, UNIT));
    return 'not taken';
  }

  #take(): Spare | undefined {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare;
  }

  #refill(): void {
    if (this.#isWanted && this.#spare?.isOver !== false) this.#spare = new Spare(this.#folders, this.#runner);
  }
}

function noteUnit(places: Places, unit: string): void {
  try {
    writeFileSync(join(places.memory, UNIT), unit, { mode: 0o600 });
  } catch (thrown) {
    throw explained(thrown, 'Handing a command over in', places.memory, join(places.memory, '..'));
  }
}

/** The places of a command, with the unit of the spare that took it, if one did. */
export function withUnitOfSpare(places: Places): Places {
  const path = join(places.memory, UNIT);
  const unit = existsSync(path) ? readFileSync(path, 'utf8') : '';
  return unit === '' ? places : { ...places, unit };
}
