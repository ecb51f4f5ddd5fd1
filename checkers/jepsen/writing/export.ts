/** Writes a history in Jepsen's form, with a first entry that tells `checkJepsen` how to judge it. */
import type { Model } from '../../../api/checkers.ts';
import type { Claims } from '../../../api/claims.ts';
import { eachOperation, type History } from '../../history/history.ts';
import { formatLines, toEntries } from './entries.ts';
import { FORMS } from './forms.ts';

export interface ExportOptions {
  readonly model: Model;
  readonly claims: Claims;
  readonly format: 'edn' | 'json';
  /** The name of the test that recorded the history. */
  readonly name: string;
  /** Why the history cannot be judged. Its answer is then `unknown`. */
  readonly doubt?: string | undefined;
}

/** Returns the lines and the number of their operations, or the reason why Jepsen has no form for the model. */
export function toJepsen(
  history: History,
  { model, claims, format, name, doubt }: ExportOptions,
): { readonly operations: number; readonly lines: Iterable<string> } | { readonly problem: string } {
  const form = FORMS[model];
  if (typeof form === 'string') return { problem: `its model is ${model}, and ${form}` };
  const operations = form.convert([...eachOperation(history)]);
  const entries = toEntries(operations, { run: name, ...form.settings(claims), doubt });
  return { operations: operations.length, lines: formatLines(entries, format) };
}
