/** The tables of a system's result. */

import { formatValue } from '../../model/format.ts';
import type { Cell, Table } from '../../print/document.ts';
import { FIGURES, ROUTE_LATENCY } from '../figures.ts';
import type { Cost, Estimate, RouteAnswers, RouteResult, SystemResult } from '../record.ts';
import { figureText, limitText, percent } from '../regression/measures.ts';

export const ROUTES_SHOWN = 40;
/** A larger upper bound only says that there were too few pairs. */
const BOUND_MAX = 1000;

const STATUS: Readonly<Record<RouteResult['status'], Cell>> = {
  slower: { text: '✘ slower', mark: 'fail' },
  errors: { text: '✘ errors', mark: 'fail' },
  unclear: { text: '? unclear', mark: 'inconclusive' },
  gone: 'gone',
  new: 'new',
  rare: 'too rare to judge',
  ok: { text: '✔', mark: 'pass' },
};

const signed = (ratio: number) => (ratio > BOUND_MAX ? '∞' : `${ratio >= 0 ? '+' : ''}${percent(ratio)}`);
const estimateCells = ({ change, lower, upper }: Estimate) => [signed(change), `${signed(lower)} to ${signed(upper)}`];

export function costText({ kind }: Pick<Cost, 'kind'>, value: number | undefined): string {
  if (kind === 'counter' && value !== undefined) return Number(value.toPrecision(3)).toLocaleString('en-US');
  return formatValue(value, kind === 'cpu' ? 's' : 'bytes');
}

/** Leaves out the tables that have no rows. */
export function resultTables({ system, figures, routes = [], costs = [] }: SystemResult): Table[] {
  const ofFigures = figures.map(({ figure, base, head, ...estimate }) => [
    FIGURES[figure].name,
    figureText(FIGURES[figure], base),
    figureText(FIGURES[figure], head),
    ...estimateCells(estimate),
    limitText(FIGURES[figure]),
  ]);
  const tables = [
    table([system, 'base', 'head', 'worse by', '95% bounds', 'limit'], ofFigures),
    routeTable(routes),
    ...costTables(costs),
  ];
  return tables.filter(({ rows }) => rows.length > 0);
}

function table(columns: Table['columns'], rows: Table['rows']): Table {
  return { kind: 'table', look: 'numbers', columns, rows };
}

function routeTable(routes: readonly RouteResult[]): Table {
  const errors = (side: RouteAnswers | undefined) =>
    side?.failed ? `${side.failed} of ${side.all}` : side ? '0' : '–';
  const rows = routes
    .slice(0, ROUTES_SHOWN)
    .map(({ name, status, latency, answers }) => [
      name,
      formatValue(latency?.base, 's'),
      formatValue(latency?.head, 's'),
      ...(latency ? estimateCells(latency) : ['–', '–']),
      `${errors(answers.base)} → ${errors(answers.head)}`,
      STATUS[status],
    ]);
  return table([ROUTE_LATENCY.name, 'base', 'head', 'worse by', 'bounds', 'errors', ''], rows);
}

function costTables(costs: readonly Cost[]): Table[] {
  const cell = (cost: Cost) => `${costText(cost, cost.base)} → ${costText(cost, cost.head)}`;
  const ofKind = (wanted: Cost['kind']) => costs.filter(({ kind }) => kind === wanted);
  const memoryOf = ({ service }: Cost) => ofKind('memory').find((each) => each.service === service)!;
  const services = ofKind('cpu').map((cost) => [cost.service, cell(cost), cell(memoryOf(cost))]);
  const counters = ofKind('counter').map((cost) => [cost.series!, cost.service, cell(cost), cost.route ?? 'request']);
  return [
    table(['service', 'CPU time per request', 'memory'], services),
    table(['counter that changed', 'service', 'count', 'for each'], counters),
  ];
}
