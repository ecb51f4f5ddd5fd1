/** Reads a page of metrics in Prometheus' text format. https://prometheus.io/docs/instrumenting/exposition_formats/ */

export interface PageSample {
  readonly name: string;
  /** The name with its labels, as the page has them: `name{label="value"}`. */
  readonly series: string;
  readonly value: number;
}

const SAMPLE = /^(([\w:]+)(?:\{(?:[^"}\n]|"(?:[^"\\\n]|\\.)*")*\})?)[ \t]+(\S+)/gm;
const LABEL = /(\w+)="((?:[^"\\]|\\.)*)"/g;

export function samplesOf(page: string): PageSample[] {
  return [...page.matchAll(SAMPLE)].map(([, series, name, value]) => ({
    name: name!,
    series: series!,
    value: Number(value!.replace('Inf', 'Infinity')),
  }));
}

/** Returns the labels of a series, without its name. */
export function labelsOf(series: string): Record<string, string> {
  const unescaped = (text: string) => text.replaceAll(/\\(.)/g, (_, next) => (next === 'n' ? '\n' : next));
  return Object.fromEntries([...series.matchAll(LABEL)].map(([, name, value]) => [name, unescaped(value!)]));
}

/** Returns the sum of a metric over all its series, or over those whose labels are wanted. */
export function sumOf(
  samples: readonly PageSample[],
  name: string,
  isWanted: (labels: Readonly<Record<string, string>>) => boolean = () => true,
): number {
  return samples
    .filter((sample) => sample.name === name && isWanted(labelsOf(sample.series)))
    .reduce((sum, { value }) => sum + value, 0);
}
