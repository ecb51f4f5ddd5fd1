/**
 * The text of a scrape, in Prometheus' format or in OpenMetrics'. It is the text that prom-client writes. That makes a promise for each
 * metric and escapes every name and label again, which is most of a scrape's work; here the start of each line is made once.
 */

type Labels = Readonly<Record<string, string | number>>;

/** How prom-client keeps a metric. Its version is pinned. */
export interface Family {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly collect?: () => void;
  /** The series, by a text that stands for their labels. */
  readonly hashMap: Readonly<Record<string, Series | HistogramSeries>>;
  /** Of a histogram. */
  readonly upperBounds?: readonly number[];
}

interface Series {
  readonly labels: Labels;
  readonly value: number;
}

/** Buckets are named by their upper bounds. */
export interface HistogramSeries {
  readonly labels: Labels;
  readonly bucketValues: Record<number, number>;
  readonly bucketExemplars?: Record<number, Exemplar | null>;
  sum: number;
  count: number;
}

/** The name of the bucket beyond all bounds. Only its exemplar is kept. */
export const LAST_BUCKET = -1;

interface Exemplar {
  readonly labelSet: Labels;
  readonly value: number;
  /** Seconds since 1970. */
  readonly timestamp: number;
}

/** What does not change between scrapes. */
interface Texts {
  readonly head: string;
  /** The start of each line of a series, up to its value. */
  readonly starts: Map<string, readonly string[]>;
}

export class Exposition {
  readonly #isOpenMetrics: boolean;
  readonly #texts = new Map<Family, Texts>();

  constructor(isOpenMetrics: boolean) {
    this.#isOpenMetrics = isOpenMetrics;
  }

  /** Collects the metrics in their order, and writes them. */
  text(families: readonly Family[]): string {
    const texts = families.map((family) => this.#familyText(family));
    return this.#isOpenMetrics ? `${texts.join('')}# EOF\n` : texts.join('\n');
  }

  #familyText(family: Family): string {
    family.collect?.();
    const { head, starts } = this.#texts.get(family) ?? this.#newTexts(family);
    const { hashMap, upperBounds } = family;
    let text = head;
    for (const key of Object.keys(hashMap)) {
      const series = hashMap[key]!;
      const lines = starts.get(key) ?? starts.set(key, this.#startsOf(family, series.labels)).get(key)!;
      if (upperBounds === undefined) text += `${lines[0]}${numberText((series as Series).value)}\n`;
      else text += this.#histogramText(lines, upperBounds, series as HistogramSeries);
    }
    return text;
  }

  #histogramText(lines: readonly string[], bounds: readonly number[], series: HistogramSeries): string {
    const { bucketValues, sum, count } = series;
    const exemplars = this.#isOpenMetrics ? series.bucketExemplars : undefined;
    let text = '';
    let below = 0;
    let line = 0;
    for (const bound of bounds) {
      below += bucketValues[bound]!;
      text += `${lines[line++]}${below}${exemplarText(exemplars?.[bound])}\n`;
    }
    text += `${lines[line]}${count}${exemplarText(exemplars?.[LAST_BUCKET])}\n`;
    return `${text}${lines[line + 1]}${numberText(sum)}\n${lines[line + 2]}${count}\n`;
  }

  #newTexts(family: Family): Texts {
    const name = this.#familyName(family);
    const texts = {
      head: `# HELP ${name} ${escaped(family.help)}\n# TYPE ${name} ${family.type}\n`,
      starts: new Map(),
    };
    this.#texts.set(family, texts);
    return texts;
  }

  #startsOf(family: Family, labels: Labels): string[] {
    const start = (ending: string, shown: Labels) => `${this.#familyName(family)}${ending}${labelsText(shown)} `;
    if (family.upperBounds === undefined) return [start(this.#isTotalled(family) ? '_total' : '', labels)];
    const buckets = [...family.upperBounds, '+Inf'].map((le) => start('_bucket', { le, ...labels }));
    return [...buckets, start('_sum', labels), start('_count', labels)];
  }

  #familyName(family: Family): string {
    return this.#isTotalled(family) ? family.name.replace(/_total$/, '') : family.name;
  }

  /** In OpenMetrics a counter's samples have the ending `_total`, and its family has not. */
  #isTotalled({ type }: Family): boolean {
    return this.#isOpenMetrics && type === 'counter';
  }
}

function exemplarText(exemplar: Exemplar | null | undefined): string {
  return exemplar ? ` # ${labelsText(exemplar.labelSet)} ${numberText(exemplar.value)} ${exemplar.timestamp}` : '';
}

function labelsText(labels: Labels): string {
  let text = '';
  for (const name of Object.keys(labels)) text += `,${name}="${escaped(String(labels[name])).replaceAll('"', '\\"')}"`;
  return text === '' ? '' : `{${text.slice(1)}}`;
}

function escaped(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
}

function numberText(value: number): string {
  if (Number.isFinite(value)) return `${value}`;
  if (Number.isNaN(value)) return 'Nan';
  return value < 0 ? '-Inf' : '+Inf';
}
