/** The price file: its schema, and how it is read. */

import { join } from 'node:path';
import {
  custom,
  object,
  oneOf,
  optional,
  refined,
  type TypeOf,
  text,
  validatorOf,
  whole,
} from '../../../../basics/schema/builders.ts';
import { GamedayError, readYamlFile } from '../../../../orchestrator/index.ts';
import type { CloudName } from './clouds.ts';
import { CLOUDS } from './clouds.ts';

/** The prices that come with Gameday. */
export const PRICE_FILE = join(import.meta.dirname, 'prices.yaml');

const number = (what: string, isRight: (value: number) => boolean) =>
  custom<number>(what, (value) => Number.isFinite(value) && isRight(Number(value)));
const positive = number('a number above 0', (value) => value > 0);
const date = text('a date such as 2026-07-20 or 2026-07', {
  test: (it) =>
    /^\d{4}-\d\d(-\d\d)?$/.test(it) && !Number.isNaN(Date.parse(it)) && new Date(it).toISOString().startsWith(it),
});

const price = refined(
  object({
    usd: number('a number of dollars, 0 or more', (value) => value >= 0),
    date: optional(date),
    source: optional(text()),
    assumed: optional(text('the reason for the assumption')),
  }),
  'either `date` and `source`, or `assumed`',
  ({ date, source, assumed }) => (assumed === undefined) === (date !== undefined && source !== undefined),
);

const cloud = object({
  region: text(),
  machine: object({ type: text(), cores: whole(1, 1024), memory_gib: positive }),
  runner: text('a machine type'),
  volume: text('a volume type'),
  limits: object({
    network_mb_per_second: positive,
    machine_disk_mb_per_second: positive,
    volume_mb_per_second: positive,
    volume_gib: positive,
    source: text(),
  }),
  prices: object({
    machine_hour: price,
    spot_machine_hour: price,
    runner_hour: price,
    control_plane_hour: price,
    volume_gib_month: price,
    between_zones_gib: price,
  }),
});

const SCHEMA = object({
  version: oneOf([1]),
  clouds: refined(
    object({ aws: optional(cloud), gcp: optional(cloud), azure: optional(cloud) }),
    `at least one of ${CLOUDS.join(', ')}`,
    (clouds) => Object.keys(clouds).length > 0,
  ),
});
const mistakesOfFile = validatorOf(SCHEMA, 'the file');

export type PriceName =
  | 'machine_hour'
  | 'spot_machine_hour'
  | 'runner_hour'
  | 'control_plane_hour'
  | 'volume_gib_month'
  | 'between_zones_gib';

/** A cloud of the price file. It is written out because `plan --json` prints it, and the JSON Schema needs a plain type. */
export interface Cloud {
  readonly name: CloudName;
  readonly region: string;
  readonly machine: { readonly type: string; readonly cores: number; readonly memory_gib: number };
  readonly runner: string;
  readonly volume: string;
  readonly limits: {
    readonly network_mb_per_second: number;
    readonly machine_disk_mb_per_second: number;
    readonly volume_mb_per_second: number;
    readonly volume_gib: number;
    readonly source: string;
  };
  readonly prices: Readonly<Record<PriceName, Price>>;
}

interface Price {
  readonly usd: number;
  readonly date?: string;
  readonly source?: string;
  readonly assumed?: string;
}

/**
 * Returns the clouds of a price file, in the order of `CLOUDS`.
 * @param name the file in messages
 * @throws USAGE with every mistake of the file
 */
export function readPrices(path: string, name = path): Cloud[] {
  const content = readYamlFile(path, `the price file ${name}`);
  const mistakes = mistakesOfFile(content).map((each) => `${name}: ${each}`);
  if (mistakes.length > 0) throw new GamedayError('USAGE', mistakes.join('\n'));
  const { clouds } = content as TypeOf<typeof SCHEMA>;
  return CLOUDS.flatMap((each) => (clouds[each] === undefined ? [] : [{ name: each, ...clouds[each] }]));
}
