import type { Json } from '@rolecall/protocol';
import type { Evaluations } from '../site/evaluator/evaluator.ts';
import type { Database } from './database.ts';
import { RecentAnswers } from './recent-answers.ts';

/** Answers of bundles that nobody used for this long are dropped. */
const KEEP_MS = 30 * 86_400_000;

/** What sites answered before, by the hash of bundle, call and input. */
export function openEvaluations(database: Database): Evaluations {
  database.run('DELETE FROM evaluation WHERE at < ?', Date.now() - KEEP_MS);
  /** On their way to the disk. */
  const fresh = new Map<string, Json>();
  const recent = new RecentAnswers();
  return {
    find(key) {
      const found = fresh.has(key) ? fresh.get(key) : recent.find(key);
      if (found !== undefined) return found;
      const row = database.get<{ answer: string }>('SELECT answer FROM evaluation WHERE key = ?', key);
      if (row === undefined) return undefined;
      const answer = JSON.parse(row.answer) as Json;
      recent.keep(key, answer, row.answer.length);
      return answer;
    },
    keep(key, bundle, answer) {
      const sql = 'INSERT INTO evaluation (key, bundle, at, answer) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING';
      const text = JSON.stringify(answer);
      fresh.set(key, answer);
      recent.keep(key, answer, text.length);
      const store = () => database.run(sql, key, bundle, Date.now(), text);
      // One that is lost is asked for again.
      const forget = () => fresh.delete(key);
      database.together(store).then(forget, forget);
    },
  };
}
