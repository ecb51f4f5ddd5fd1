/** The error for a function of the manifest that returns the wrong type. Without it, nodes that all return nothing would agree. */
import { GamedayError } from '../../model/error.ts';
export function wrongAnswer(name: string, expected: string, answer: unknown): GamedayError {
  const shown = JSON.stringify(answer)?.slice(0, 80) ?? String(answer);
  return new GamedayError('MANIFEST_ANSWER', `\`${name}\` of the manifest returned ${shown}: expected ${expected}`);
}
