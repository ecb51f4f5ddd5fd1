/** Decides whether a skipped test is an error. */

/** Stands in the title of the one skipped test that `describeWith` leaves of a group. */
export const SKIPPED_GROUP = '[all of its tests]';

export interface Skip {
  readonly file: string;
  /** The full title. `basics/testing/needs.ts` ends it with `[needs NAME]`. */
  readonly title: string;
}

export interface SkipPolicy {
  /** `--strict`: a test that is skipped for a missing program is an error. */
  readonly strict: boolean;
  /** `--without`: the needs that this machine is known not to meet. */
  readonly without: readonly string[];
}

/** Returns a line for each skip, and whether all are allowed. A skip that names no need never is. */
export function judgeSkips(skips: readonly Skip[], { strict, without }: SkipPolicy): { ok: boolean; lines: string[] } {
  let ok = true;
  const lines = skips.map(({ file, title }) => {
    const need = missingNeed(title);
    if (need !== undefined && (!strict || without.includes(need))) return `skipped: ${file}: ${title}`;
    ok = false;
    const advice =
      need === undefined ? 'use testWith of basics/testing/needs.ts' : `provide it, or pass --without ${need}`;
    return `must not be skipped: ${file}: ${title}: ${advice}`;
  });
  return { ok, lines };
}

/** The need for which a test was skipped, read from its title. */
export function missingNeed(title: string): string | undefined {
  return /\[needs (\S+)\]$/.exec(title)?.[1];
}
