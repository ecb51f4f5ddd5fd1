/** Plays k6 against the service of a case, in virtual time. It returns what k6 would push and summarise. */
import { Prng } from '../../../../basics/prng.ts';
import type { Levels } from '../../../../loadtests/lib/levels.ts';
import { RequestTally } from '../../../model/requests/tally.ts';
import type { MatrixSeries } from '../../../programs/prometheus/api.ts';
import { answerOf, type Case, THRESHOLDS } from './cases.ts';

const TIMEOUT_MS = 60_000;
const TICK_MS = 50;

function levelAt(levels: Levels, at: number): number {
  const next = levels.findIndex(([time]) => time > at);
  const [[from, before], [to, after]] = [levels[next - 1]!, levels[next]!];
  return before + ((after - before) * (at - from)) / (to - from);
}

/** What one series has gained in one push, and when it last changed. */
interface Gain {
  at: number;
  readonly tally: RequestTally;
}

export class PlayedLoad {
  readonly #case: Case;
  readonly #random: Prng;
  readonly #origin: number;
  /** k6 pushes once a second, from some moment on. */
  readonly #pushPhaseMs: number;
  readonly #series = new Map<string, { readonly labels: Record<string, string>; readonly gains: Gain[] }>();
  /** For each second, the users that are in an iteration. */
  readonly #users: number[] = [];
  readonly #durations = new RequestTally();
  #iterations = 0;
  /** When k6 ended. */
  endMs: number;

  /** @param origin the time of the load's start in the series */
  constructor(given: Case, levels: Levels, origin: number) {
    this.#case = given;
    this.#random = new Prng(given.seed).fork('load');
    this.#origin = origin;
    this.#pushPhaseMs = this.#random.integer(0, 1000);
    this.endMs = given.durationMs;
    if (given.executor === 'rate') this.#arrive(levels);
    else for (let user = 0; levels.some(([, level]) => level > user); user++) this.#loop(levels, user);
  }

  #arrive(levels: Levels): void {
    const { durationMs, graceMs } = this.#case;
    for (let [at, due] = [0, 0]; at < durationMs; at += 1)
      for (due += levelAt(levels, at) / 1000; due >= 1; due -= 1) this.#iterate(at, durationMs + graceMs);
  }

  /** A user is wanted for one stretch of time in each of these shapes, and is interrupted `graceMs` later. */
  #loop(levels: Levels, user: number): void {
    const { durationMs, graceMs } = this.#case;
    const isWanted = (at: number) => at < durationMs && Math.ceil(levelAt(levels, at) - 0.5) > user;
    let from = 0;
    while (from < durationMs && !isWanted(from)) from += TICK_MS;
    let to = from;
    while (isWanted(to)) to += TICK_MS;
    for (let at = from; at < to;) at = this.#iterate(at, to + graceMs);
  }

  /** Returns when the iteration ends, or is interrupted. */
  #iterate(from: number, limit: number): number {
    const { routes, thinkMs, hasChecks } = this.#case;
    let at = from;
    for (let route = 0; route < routes && at < limit; route++) {
      const answer = answerOf(this.#case, this.#random, route, at);
      const ms = Math.min(TIMEOUT_MS, answer.ms);
      const fails = answer.fails || ms === TIMEOUT_MS;
      const slot = Math.floor((this.#origin + at) / 1000) % 8;
      const waiting = () => ({ method: 'GET', name: `/${'abc'[route]}`, gameday_slot: `${slot}` });
      this.#gain('gameday_waiting_total', route * 8 + slot, waiting, at).count += 1;
      at += ms;
      if (at > limit) break;
      this.#gain('gameday_waiting_total', route * 8 + slot, waiting, at).count -= 1;
      const url = `http://127.0.0.1:8080/${'abc'[route]}`;
      const request = () => ({ method: 'GET', name: url, url, status: fails ? '500' : '200' });
      this.#time(this.#gain('http_req_duration_seconds', 2 * route + Number(fails), request, at), ms);
      this.#time(this.#durations, ms).failed += Number(fails);
      const checks = hasChecks ? this.#gain('checks_rate', 0, () => ({ check: 'is fine' }), at) : undefined;
      checks?.add(new RequestTally(1, Number(fails)));
    }
    const to = Math.min(limit, at + thinkMs);
    for (let second = Math.ceil(from / 1000); 1000 * second < to; second++)
      this.#users[second] = (this.#users[second] ?? 0) + 1;
    this.endMs = Math.max(this.endMs, to);
    if (to === limit) return to;
    this.#iterations += 1;
    this.#gain('iterations_total', 0, () => ({}), to).count += 1;
    this.#time(
      this.#gain('iteration_duration_seconds', 0, () => ({}), to),
      to - from,
    );
    return to;
  }

  #time(tally: RequestTally, ms: number): RequestTally {
    tally.count += 1;
    tally.seconds += ms / 1000;
    return tally.addDuration(ms / 1000);
  }

  #gain(metric: string, number: number, tagsOf: () => object, at: number): RequestTally {
    const { gains } = this.#series.getOrInsertComputed(metric + number, () => ({
      labels: { __name__: `k6_${metric}`, scenario: 'default', ...tagsOf() },
      gains: [],
    }));
    const push = Math.floor((at + this.#pushPhaseMs) / 1000);
    const gain = gains[push] ?? { at, tally: new RequestTally() };
    gains[push] = gain;
    gain.at = Math.max(gain.at, at);
    return gain.tally;
  }

  get series(): MatrixSeries[] {
    const seconds = Array.from({ length: Math.floor(this.endMs / 1000) }, (_, second) => second + 1);
    const users = seconds.map((second) => [this.#origin + 1000 * second, this.#users[second] ?? 0] as const);
    const pushed = [...this.#series.values()].map(({ labels, gains }) => {
      const sum = new RequestTally();
      const samples = gains.filter(Boolean).map(({ at, tally }) => {
        sum.add(tally);
        const buckets = [...sum.buckets].map(([bucket, count]) => [0, '0', `${2 ** (bucket / 8)}`, `${count}`]);
        const value = labels.__name__!.endsWith('_rate') ? 1 - sum.failed / sum.count : sum.count;
        return { at: Math.round(this.#origin + at), value, histogram: { count: sum.count, sum: sum.seconds, buckets } };
      });
      const isTimed = labels.__name__!.endsWith('_seconds');
      const points = isTimed ? [] : samples.map(({ at, value }) => [at, value]);
      return { labels, points, histograms: isTimed ? samples.map(({ at, histogram }) => [at, histogram]) : [] };
    });
    return [{ labels: { __name__: 'k6_vus' }, points: users, histograms: [] }, ...pushed] as MatrixSeries[];
  }

  /** The file of `--summary-export`, in which a threshold is true if it was crossed. */
  get summary(): string {
    const { count, failed } = this.#durations;
    const p95Ms = 1000 * (this.#durations.quantile(0.95) ?? 0);
    const limits = THRESHOLDS[this.#case.thresholds];
    const thresholds = (expression: string, isCrossed: boolean) =>
      limits && { thresholds: { [expression]: isCrossed } };
    const crossesFailed = failed / count >= (limits?.failed ?? 1);
    const metrics = {
      iterations: { count: this.#iterations },
      http_reqs: { count },
      http_req_failed: {
        passes: failed,
        fails: count - failed,
        value: failed / count,
        ...thresholds(`rate<${limits?.failed}`, crossesFailed),
      },
      http_req_duration: { 'p(95)': p95Ms, ...thresholds(`p(95)<${limits?.p95Ms}`, p95Ms >= (limits?.p95Ms ?? 0)) },
    };
    return JSON.stringify({ metrics });
  }
}
