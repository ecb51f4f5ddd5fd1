/** Formats two runs side by side for a terminal. */
import { wrap } from '../../../basics/wrap.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Result } from '../../model/verdict.ts';
import type { ComparedFigure, Comparison } from '../../report/index.ts';
import { type Colors, headedColumns, resultPaints } from '../cli/terminal.ts';

/** @param width the terminal's width, which is infinite for a file */
export function comparisonTable(comparison: Comparison, width: number, colors: Colors): string {
  const { a, b, setup, criteria, figures } = comparison;
  const paints: Partial<Record<string, (text: string) => string>> = {
    ...resultPaints(colors),
    better: colors.green,
    worse: colors.red,
  };
  const table = (rows: readonly (readonly string[])[]) =>
    headedColumns(rows, colors, (cell) => paints[cell.trim()]?.(cell) ?? cell);
  const run = (name: string, { id, verdict }: RunRecord) => [name, verdict?.result ?? 'none', id];
  const changed = criteria.filter((row) => row.reason !== null);
  return [
    table([['run', 'verdict', 'id'], run('A', a.record), run('B', b.record)]),
    ...(criteria.length === 0 ? [] : [table([['criterion', 'expected', 'A', 'B'], ...criteria.map(criterionRow)])]),
    ...(changed.length === 0
      ? []
      : [
          changed
            .map(({ alert, worse, reason }) => `  ${wrap(`${worse}  ${alert}: ${reason}`, width - 2, 5)}`)
            .join('\n'),
        ]),
    ...(figures.length === 0 ? [] : [table([['figure', 'A', 'B', 'from B to A', ''], ...figures.map(figureRow)])]),
    ...(setup.length === 0 ? [] : [table([['setup', 'A', 'B'], ...setup.map((row) => [row.name, row.a, row.b])])]),
  ].join('\n\n');
}

function criterionRow({ alert, expected, a, b }: Comparison['criteria'][number]): string[] {
  const word = (result: Result | null) => result ?? 'not judged';
  return [alert, expected, word(a), word(b)];
}

function figureRow({ name, a, b, difference, trend }: ComparedFigure): string[] {
  return [name, a, b, difference, trend ?? ''];
}
