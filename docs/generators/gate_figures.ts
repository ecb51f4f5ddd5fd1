/** The table of what the gate compares. */

import { FIGURES, type FigureKind, limitText, ROUTE_LATENCY } from '../../orchestrator/gate/index.ts';
import { code, page, table } from './markdown.ts';

export function gateFiguresPage(): string {
  const row = (key: string, kind: FigureKind) => {
    const { name, meaning, limit } = kind;
    const pass = limit?.kind === 'fine' ? `under +${100 * limit.upperMax}%` : '–';
    return [name, code(key), meaning, limit?.kind ?? '–', limitText(kind), pass];
  };
  const figures = Object.entries(FIGURES).map(([key, kind]) => row(key, kind));
  return page("The gate's figures", 'orchestrator/gate/figures.ts', [
    '`gameday gate` compares these figures of the base and the head. [The regression gate](ci.md#the-regression-gate) says how it measures them, and what [fine and coarse limits](ci.md#limits) mean.',
    table(
      ['Figure', 'In `gate.json`', 'What it is', 'Kind', 'Fails from', 'Upper bound of a pass'],
      [...figures, row('routes', ROUTE_LATENCY)],
    ),
  ]);
}
