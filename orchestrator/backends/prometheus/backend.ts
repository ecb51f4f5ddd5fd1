/** Judges a running system by the series in its own Prometheus. Nothing is started, loaded or broken. */

import { InvalidArgumentError, Option } from 'commander';
import type { LabelMatcher } from '../../inputs/rules/expression.ts';
import { ABILITIES } from '../../model/abilities.ts';
import { each } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { duration } from '../../model/flag_values.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Span } from '../../model/verdict.ts';
import { type Endpoint, parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import type { Backend, Host } from '../../run/index.ts';
import { parseMatch } from './selectors.ts';

export interface PrometheusFlags {
  readonly prometheus?: string;
  /** Milliseconds. */
  readonly since?: number;
  /** Epoch milliseconds. */
  readonly from?: number;
  readonly to?: number;
  readonly match?: readonly LabelMatcher[];
}

const SINCE_MS = 600_000;

export const prometheus: Backend<PrometheusFlags> = {
  name: 'prometheus',
  description:
    'Judges a running system by the series in its own Prometheus. It starts no nodes, sends no load and injects no faults.',
  abilities: each(ABILITIES, 'it only reads stored series: leave `--prometheus` out'),
  flags: {
    heading: 'Judge an existing system:',
    options: () => [
      new Option(
        '--prometheus <url>',
        'Judge the data in this Prometheus, without starting, loading or breaking anything',
      ),
      new Option('--since <duration>', 'How far back to judge, e.g. 30m (default: 10m)').argParser(duration),
      new Option('--from <time>', 'Judge from this time on, e.g. 2026-01-31T09:30:00Z').argParser(moment),
      new Option('--to <time>', 'Judge up to this time (default: now)').argParser(moment),
      new Option(
        '--match <matchers>',
        'Use only series with these labels, e.g. \'cluster="prod"\'; may be repeated',
      ).argParser(match),
    ],
    choosing: ['--prometheus'],
    recorded: (flags, host) => ({
      prometheus: endpointOf(flags, host).shown,
      since: flags.since === undefined ? undefined : durationLiteral(flags.since),
      from: isoTime(flags.from),
      to: isoTime(flags.to),
      match: flags.match?.map(({ text }) => text).join(','),
    }),
  },
  alsoChosenBy: 'processes',

  async refusal({ scenario }) {
    const { withoutFaults } = await import('./existing.ts');
    const { scenario: rest, notJudged } = withoutFaults(scenario);
    if (rest.criteria.length > 0) return undefined;
    const why =
      notJudged.length === 0
        ? 'the scenario has no criteria'
        : `every criterion needs a fault (${notJudged.join('; ')})`;
    return `nothing to judge: no fault is injected, and ${why}`;
  },

  prepare: async (_loaded, flags, host) =>
    (await import('./existing.ts')).existingSystem({
      prometheus: endpointOf(flags, host),
      match: flags.match ?? [],
      window: windowOf(flags, Date.now()),
    }),
};

function endpointOf(flags: PrometheusFlags, { environment }: Host): Endpoint {
  if (flags.prometheus === undefined) throw new GamedayError('USAGE', '--backend prometheus needs --prometheus <url>');
  return parseEndpoint(flags.prometheus, '--prometheus', 'GAMEDAY_PROMETHEUS', environment);
}

function isoTime(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : new Date(ms).toISOString();
}

export function windowOf(flags: PrometheusFlags, now: number): Span {
  const { since, from, to = now } = flags;
  if (since !== undefined && from !== undefined)
    throw new GamedayError('USAGE', 'give either --since or --from, not both');
  const window = { from: from ?? to - (since ?? SINCE_MS), to };
  const begins = new Date(window.from).toISOString();
  const ends = new Date(window.to).toISOString();
  if (window.to > now) throw new GamedayError('USAGE', `--to ${ends} is in the future`);
  if (window.from >= window.to) throw new GamedayError('USAGE', `--from ${begins} must be before --to ${ends}`);
  return window;
}

function moment(text: string): number {
  const ms = /^\d+(\.\d+)?$/.test(text) ? Number(text) * 1000 : Date.parse(text);
  if (!Number.isFinite(ms))
    throw new InvalidArgumentError('Expected a time such as 2026-01-31T09:30:00Z, or seconds since 1970.');
  return Math.round(ms);
}

function match(text: string, before: readonly LabelMatcher[] = []): LabelMatcher[] {
  try {
    return [...before, ...parseMatch(text)];
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}
