/** Reads Stryker's JSON report (mutation-testing-report-schema). */

/** Both count from 1. */
interface Position {
  readonly line: number;
  readonly column: number;
}

interface FileReport {
  readonly source: string;
  readonly mutants: readonly {
    readonly status: string;
    readonly replacement: string;
    readonly location: { readonly start: Position; readonly end: Position };
  }[];
}

export interface Mutant {
  readonly line: number;
  /** `original → replacement`, on one line. */
  readonly change: string;
  readonly isNoticed: boolean;
}

/** A test fails or does not end. */
const NOTICED = ['Killed', 'Timeout'];

export function mutantsOf({ source, mutants }: FileReport): Mutant[] {
  const lines = source.split(/(?<=\n)/);
  const offsetOf = ({ line, column }: Position) => lines.slice(0, line - 1).join('').length + column - 1;
  return mutants.map(({ status, replacement, location: { start, end } }) => ({
    line: start.line,
    change: `${source.slice(offsetOf(start), offsetOf(end))} → ${replacement}`.replace(/\s+/g, ' '),
    isNoticed: NOTICED.includes(status),
  }));
}
