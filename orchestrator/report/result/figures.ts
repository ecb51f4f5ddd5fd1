/** The main figures of a run, which every format shows, and the tiles of its first dashboard. */
import { counted } from '../../../basics/counted.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Objective } from '../../model/scenario.ts';
import { type Figure, present } from '../../print/document.ts';
import { formatObjective } from '../expectations.ts';
import type { Figures } from '../figures.ts';
import { outcomeOf, type ReportInput } from '../input.ts';
import type { PanelData } from '../panels.ts';
import { isLatencyUnderFault, tileName, tileObjective, tileText, tileValue, topTiles } from '../tiles.ts';

const AVAILABILITY = 'Availability';

/** Leaves out a figure that the load did not measure. */
export function mainFigures({ figures, panels, record }: ReportInput): Figure[] {
  if (!figures) return [];
  const { latency, failed, total, source: description } = figures;
  const all = counted(total, figures.counted.slice(0, -1));
  const known = (['p50', 'p95', 'p99', 'max'] as const).filter((name) => latency && !Number.isNaN(latency[name]));
  const tile = topTiles(panels, record).find(({ title }) => title === AVAILABILITY);
  const { mark, flag } = tile
    ? topFigure(tile, record)
    : missed(figures.availability, record.scenario.objectives.availability);
  return present<Figure>([
    {
      name: 'Throughput',
      value: `${formatValue(figures.servedPerSecond, 'none')}/s`,
      note: failed === null ? `(${all})` : 'served',
      description,
    },
    ...known.map((name) => ({ name, group: 'Latency', value: formatSeconds(latency![name]), description })),
    failed !== null && {
      name: AVAILABILITY,
      value: availabilityText(figures),
      note: `(${failed.toLocaleString('en')} of ${all} failed)`,
      description,
      mark,
      flag,
    },
  ]);
}

/** Rounds down, so that 100 % means that nothing failed. */
function availabilityText({ total, failed }: Figures): string {
  return `${Math.floor(((total - failed!) * 10_000) / total) / 100} %`;
}

/** Returns the tiles at the top of the first dashboard, but for what the main figures have. */
export function tileFigures({ panels, record, figures }: ReportInput): Figure[] {
  return topTiles(panels, record)
    .filter(({ title }) => title !== AVAILABILITY || figures?.failed == null)
    .map((tile) => topFigure(tile, record));
}

/** Without a verdict no tile is green, since the run is incomplete. */
function topFigure(tile: PanelData, record: RunRecord): Figure {
  const figure = { ...figureOfTile(tile), name: tileName(tile, record), value: tileText(tile, record) };
  const objective = isLatencyUnderFault(tile, record) ? undefined : tileObjective(tile, record);
  const isIncomplete = figure.mark === 'pass' && outcomeOf(record) === 'none';
  return { ...figure, ...(isIncomplete && { mark: undefined }), ...missed(tileValue(tile).value, objective) };
}

/** Durations must stay below their objective, and shares and rates above it. */
function missed(value: number | null, objective: Objective | undefined): Pick<Figure, 'mark' | 'flag'> {
  if (value === null || objective === undefined) return {};
  const isWorse = objective.unit === 'seconds' ? value > objective.value : value < objective.value;
  return isWorse ? { mark: 'fail', flag: `worse than ${formatObjective(objective).replaceAll(' ', '\u00a0')}` } : {};
}

/** A red tile also says so in words. */
export function figureOfTile(tile: PanelData): Figure {
  const { text, state } = tileValue(tile);
  const figure = { name: tile.title, value: text, description: tile.description };
  if (state === 'plain') return { ...figure, flag: tile.caveat };
  return state === 'good' ? { ...figure, mark: 'pass' } : { ...figure, mark: 'fail', flag: 'outside its limit' };
}
