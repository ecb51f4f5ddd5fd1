/** The flags of `run` for a Prometheus of the user: one to judge from, one to send a copy to. */

import { type Command, InvalidArgumentError } from 'commander';
import type { LabelMatcher } from '../../home/rules/expression.ts';
import type { LoadedScenario } from '../../home/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import type { Span } from '../../model/verdict.ts';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import type { ConductOptions } from '../../run/options.ts';
import { parseMatch } from '../../verdict/foreign.ts';
import { duration } from '../flag_values.ts';
import type { ExistingSystem } from './existing.ts';
import { withoutFaults } from './existing.ts';

export interface PrometheusFlags {
  readonly prometheus?: string;
  /** Milliseconds. */
  readonly since?: number;
  /** Epoch milliseconds. */
  readonly from?: number;
  readonly to?: number;
  readonly match?: readonly LabelMatcher[];
  readonly remoteWrite?: string;
  readonly targets?: readonly string[];
}

const SINCE_MS = 600_000;

export function withPrometheus(command: Command): Command {
  return command
    .option('--remote-write <url>', 'Send a copy of all samples to this URL, with the label run_id')
    .optionsGroup('Judge an existing system:')
    .option('--prometheus <url>', 'Judge the data in this Prometheus, without starting, loading or breaking anything')
    .option('--since <duration>', 'How far back to judge, e.g. 30m (default: 10m)', duration)
    .option('--from <time>', 'Judge from this time on, e.g. 2026-01-31T09:30:00Z', moment)
    .option('--to <time>', 'Judge up to this time (default: now)', moment)
    .option('--match <matchers>', 'Use only series with these labels, e.g. \'cluster="prod"\'; may be repeated', match);
}

/** What the flags ask of a run. Throws USAGE, USAGE. */
export function prometheusOptions(
  flags: PrometheusFlags,
  environment: Readonly<Record<string, string | undefined>>,
  now: number,
): Pick<ConductOptions, 'remoteWrite'> & { readonly existing?: ExistingSystem } {
  if (flags.prometheus === undefined) {
    const [alone] = (['since', 'from', 'to', 'match'] as const).filter((name) => flags[name] !== undefined);
    if (alone !== undefined) throw new GamedayError('USAGE', `--${alone} needs --prometheus <url>`);
    return flags.remoteWrite === undefined
      ? {}
      : { remoteWrite: parseEndpoint(flags.remoteWrite, '--remote-write', 'GAMEDAY_REMOTE_WRITE', environment) };
  }
  if (flags.remoteWrite !== undefined)
    throw new GamedayError(
      'USAGE',
      '--remote-write and --prometheus cannot be used together: there is no run whose samples could be sent',
    );
  if (flags.targets !== undefined)
    throw new GamedayError('USAGE', '--targets and --prometheus cannot be used together: no node is contacted');
  const prometheus = parseEndpoint(flags.prometheus, '--prometheus', 'GAMEDAY_PROMETHEUS', environment);
  return { existing: { prometheus, match: flags.match ?? [], window: windowOf(flags, now) } };
}

/** Refuses a scenario of which nothing would be left to judge. */
export function refuseFaultsOnly({ scenario, file }: LoadedScenario): void {
  const { scenario: rest, notJudged } = withoutFaults(scenario);
  if (rest.criteria.length === 0)
    throw new GamedayError(
      'USAGE',
      `${file}: nothing to judge: with --prometheus no fault is injected, and ${notJudged.length === 0 ? 'the scenario has no criteria' : `every criterion needs one (${notJudged.join('; ')})`}`,
    );
}

function windowOf(flags: PrometheusFlags, now: number): Span {
  const { since, from, to = now } = flags;
  if (since !== undefined && from !== undefined)
    throw new GamedayError('USAGE', 'give either --since or --from, not both');
  const window = { from: from ?? to - (since ?? SINCE_MS), to };
  const [begins, ends] = [window.from, window.to].map((ms) => new Date(ms).toISOString());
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
