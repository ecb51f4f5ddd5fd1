/** Compares what a command or a query showed with what its runbook says. */
import type { VectorElement } from '../../programs/prometheus/api.ts';

/** Stands for any text in an expected line. */
const ANY = '...';

/**
 * Returns the expected lines that the output lacks. Each must match a different line. The order does not matter, since
 * the roles of nodes change from run to run, and neither does the amount of white space.
 */
export function missingLines(expected: readonly string[], output: string): string[] {
  const lines = output.split('\n').map(squeezed);
  const patterns = expected.map(squeezed);
  /** The pattern that each line of the output is matched with. */
  const takenBy = new Map<number, string>();
  // Bipartite matching: a pattern gives up its line if it finds another one.
  const findsLine = (pattern: string, tried: Set<number>): boolean =>
    lines.some((line, place) => {
      if (line === '' || tried.has(place) || !matches(pattern, line)) return false;
      tried.add(place);
      const holder = takenBy.get(place);
      if (holder !== undefined && !findsLine(holder, tried)) return false;
      takenBy.set(place, pattern);
      return true;
    });
  return patterns.filter((pattern) => !findsLine(pattern, new Set()));
}

function squeezed(line: string): string {
  return line.trim().replaceAll(/\s+/g, ' ');
}

function matches(pattern: string, line: string): boolean {
  const [first = '', ...parts] = pattern.split(ANY);
  const last = parts.pop();
  if (last === undefined) return line === first;
  if (!line.startsWith(first)) return false;
  let position = first.length;
  for (const part of parts) {
    const found = line.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return line.slice(position).endsWith(last);
}

const COMPARISONS = {
  '': (value: number, limit: number) => value === limit,
  '>': (value: number, limit: number) => value > limit,
  '<': (value: number, limit: number) => value < limit,
  '>=': (value: number, limit: number) => value >= limit,
  '<=': (value: number, limit: number) => value <= limit,
};

/** One part of the comment `# the drill shows {kind="pre"} > 0 and only {kind="real"} 0`. */
export interface ValueExpectation {
  readonly text: string;
  /** With `only`, every series with the labels must have such a value. Without it, one series is enough. */
  readonly isOnly: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly comparison: keyof typeof COMPARISONS;
  readonly limit: number;
}

const EXPECTATION = /^(only )?(?:\{((?:\w+="[^"]*",? ?)+)\} )?(?:([<>]=?) )?(-?\d+(?:\.\d+)?)$/;

/** Returns undefined if the text is not understood. */
export function parseExpectations(comment: string): ValueExpectation[] | undefined {
  const expectations: ValueExpectation[] = [];
  for (const text of squeezed(comment).split(' and ')) {
    const [, only, labels = '', comparison = '', limit] = EXPECTATION.exec(text) ?? [];
    if (limit === undefined) return undefined;
    expectations.push({
      text,
      isOnly: only !== undefined,
      labels: Object.fromEntries([...labels.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value])),
      comparison: comparison as ValueExpectation['comparison'],
      limit: Number(limit),
    });
  }
  return expectations;
}

/**
 * Whether a query's result meets all expectations. It needs at least one value.
 * @param expand replaces the variables in the value of a label
 */
export function meets(
  result: readonly Pick<VectorElement, 'labels' | 'value'>[],
  expectations: readonly ValueExpectation[],
  expand: (text: string) => string,
): boolean {
  const series = result.filter(({ value }) => !Number.isNaN(value));
  const isMet = ({ isOnly, labels, comparison, limit }: ValueExpectation) => {
    const wanted = Object.entries(labels);
    const chosen = series.filter((each) => wanted.every(([name, value]) => each.labels[name] === expand(value)));
    const good = chosen.filter(({ value }) => COMPARISONS[comparison](value, limit));
    return good.length > 0 && (!isOnly || good.length === chosen.length);
  };
  return series.length > 0 && expectations.every(isMet);
}
