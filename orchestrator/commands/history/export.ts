/** `history export`: prints a run's history such that `history check` gives the answer of the run's checkers. */
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { globSync } from 'tinyglobby';
import { counted } from '../../../basics/counted.ts';
import { operationAt } from '../../../checkers/history/history.ts';
import { readHistory } from '../../../checkers/history/read_history.ts';
import { entriesOf, linesOf } from '../../../checkers/jepsen/writing/entries.ts';
import { FORMS, type Form } from '../../../checkers/jepsen/writing/forms.ts';
import { CHECKERS, recordedResult } from '../../../checkers/list.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { readConfinedRecord } from '../../run/confinement.ts';
import { type Context, note, print } from '../cli/context.ts';

export interface ExportFlags {
  readonly format: 'edn' | 'json';
}

const LINES_AT_ONCE = 2000;

export async function exportCommand(context: Context, word: string | undefined, flags: ExportFlags): Promise<ExitCode> {
  const { signal } = context.signals;
  const directory = context.directories.find(word, context.workingDirectory);
  const { checkers } = await readConfinedRecord(directory);
  const refusal = (why: string) =>
    new GamedayError('USAGE', `the history of ${directory.id} cannot be exported: ${why}`);
  if (checkers === undefined) throw refusal('its system has no checkers, or the run ended before them');
  // The oldest records name no model.
  const { model = 'register', claims = {} } = checkers;
  const form = FORMS[model];
  if (typeof form === 'string') throw refusal(`its model is ${model}, and ${form}`);
  const history = await readHistory(historyFiles(directory.path), signal);
  if (history.length === 0) throw refusal('the run recorded no operation, or its history was deleted');

  const doubt = whyWithoutResult(checkers, form) ?? whyChanged(checkers, history.length);
  const operations = form.convert(Array.from({ length: history.length }, (_, row) => operationAt(history, row)));
  const entries = entriesOf(operations, { run: directory.id, ...form.settings(claims), doubt });
  let lines: string[] = [];
  for (const line of linesOf(entries, flags.format)) {
    if (lines.length === LINES_AT_ONCE) {
      print(context, lines.join('\n'));
      lines = [];
      await setImmediate(undefined, { signal });
    }
    lines.push(line);
  }
  print(context, lines.join('\n'));
  note(context, `exported ${counted(operations.length, 'operation')} of ${directory.id}`);
  if (doubt !== undefined) note(context, `the run has no result, so the export's is unknown: ${doubt}`);
  return EXIT.pass;
}

/** The final reads come last. */
function historyFiles(runDirectory: string): string[] {
  return globSync(join(RUN_FILES.history, '*.ndjson'), { cwd: runDirectory })
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((file) => join(runDirectory, file));
}

type Checked = NonNullable<RunRecord['checkers']>;

function whyWithoutResult(record: Checked, { checker: decisive }: Form): string | undefined {
  const hasAnswer = CHECKERS.some((checker) => {
    const result = recordedResult(record, checker);
    if (result == null || checker.input === 'nodes') return false;
    return checker.name === decisive || checker.tally(result).found > 0;
  });
  return hasAnswer ? undefined : (record.problems?.[decisive] ?? 'its history was not checked');
}

function whyChanged({ history: { operations } }: Checked, stored: number): string | undefined {
  return stored < operations ? `only ${stored} of its ${operations} operations are still stored` : undefined;
}
