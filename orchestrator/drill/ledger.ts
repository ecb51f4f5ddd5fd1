/** Stores the last drill of each alert in `.gameday/drills.json`, for `explain`. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { DataDirectory } from '../files/data_directory.ts';
import { tidy } from '../files/housekeeping.ts';
import { replaceFile } from '../files/replace_file.ts';
import type { DrillOutcome } from './outcome.ts';

interface LedgerDocument {
  readonly version: 1;
  readonly drills: Readonly<Record<string, DrillOutcome>>;
}

export class DrillLedger {
  readonly #file: string;

  /** @param base the absolute path of `.gameday` */
  constructor(base: string) {
    this.#file = join(base, 'drills.json');
  }

  /**
   * Returns undefined if the alert was never drilled here. An unreadable file counts as empty, since drills can be run
   * again.
   */
  last(alert: string): DrillOutcome | undefined {
    return this.#read().drills[alert];
  }

  /** Stores the outcomes, replacing earlier ones of the same alerts. */
  record(outcomes: readonly DrillOutcome[]): void {
    const drills = { ...this.#read().drills, ...Object.fromEntries(outcomes.map((each) => [each.alert, each])) };
    tidy(`write ${this.#file}`, () => {
      mkdirSync(dirname(this.#file), { recursive: true });
      replaceFile(this.#file, `${JSON.stringify({ version: 1, drills } satisfies LedgerDocument, null, 2)}\n`);
    });
  }

  #read(): LedgerDocument {
    try {
      const document = JSON.parse(readFileSync(this.#file, 'utf8')) as LedgerDocument | null;
      if (document?.version === 1) return document;
    } catch {
      // The file is missing or damaged.
    }
    return { version: 1, drills: {} };
  }
}

/** Returns the last drill of an alert. It also looks in the folder in which earlier versions kept their data. */
export function lastDrill({ own, earlier }: DataDirectory, alert: string): DrillOutcome | undefined {
  return new DrillLedger(own).last(alert) ?? new DrillLedger(earlier).last(alert);
}
