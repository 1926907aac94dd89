import { ProgramError } from '@rolecall/roles/program';
import type { Session } from '../session.ts';

interface Operation {
  readonly title: string;
  isDone(): Promise<boolean>;
  describeProgress(): Promise<string>;
}

/** Fails if the operation's progress stays the same for the site's `recovery`. */
export async function waitFor({ clock, print, settings }: Session, operation: Operation): Promise<void> {
  let last = { progress: '', at: clock.now() };
  for (let round = 1; !(await operation.isDone()); round++) {
    if (round % 15 === 0) {
      const progress = await operation.describeProgress();
      if (progress !== last.progress) {
        last = { progress, at: clock.now() };
        print(`waiting for ${operation.title}: ${progress}`);
      }
      if (clock.now() - last.at >= settings.recoveryMs)
        throw new ProgramError(`${operation.title} made no progress for ${settings.recoveryMs / 1000} s: ${progress}`);
    }
    await clock.sleep(round < 15 ? '1s' : '2s');
  }
}
