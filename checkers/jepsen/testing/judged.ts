/** Writes small histories for tests, and judges them. */
import { type Judgement, judge } from '../judge.ts';
import type { Limits, Settings } from '../settings.ts';

const LIMITS: Limits = { timeLimitMs: 60_000, memoryLimitBytes: 1 << 28, usesThreads: false };

export function judged(text: string, settings: Settings = {}, limits: Partial<Limits> = {}): Promise<Judgement> {
  return judge({ bytes: Buffer.from(text), isCutOff: false }, settings, { ...LIMITS, ...limits });
}

/** A map of EDN for each entry, which is given as `process type function value`. */
export function edn(...entries: readonly (string | readonly string[])[]): string {
  const maps = entries.flat().map((entry) => {
    const [process, type, f, ...value] = entry.split(' ');
    return `{:process ${process}, :type :${type}, :f :${f}, :value ${value.join(' ') || 'nil'}}\n`;
  });
  return maps.join('');
}

/** The two entries of an operation of process 0 that nothing overlaps. */
export function done(f: string, argument: string, result = argument, type = 'ok'): string[] {
  return [`0 invoke ${f} ${argument}`, `0 ${type} ${f} ${result}`];
}
