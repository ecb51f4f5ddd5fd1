/** Reads the verdict and the main figures out of each printed format, as a reader would, for tests that compare them. */
import { Marked } from 'marked';

export type Printed = Readonly<Record<'terminal' | 'markdown' | 'page' | 'junit', string>>;
type Read = Readonly<Record<string, string | undefined>>;

const NAMES = ['Throughput', 'p50', 'p95', 'p99', 'max', 'Availability'];
const VALUE = String.raw`\d[\d.,]*(?:\s?k)?(?:/s| %| µs| ms| s| min(?: \d+ s)?)`;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', amp: '&' };

/** Backticks are dropped, since the page draws them as code. */
function textOf(markup: string): string {
  return markup
    .replace(/<[^>]+>/g, '')
    .replace(/&#(\d+);|&(\w+);/g, (_, code, name) => (code ? String.fromCodePoint(code) : ENTITIES[name]!))
    .replaceAll('`', '');
}

function figures(text: string, patternOf: (name: string) => string): Read {
  return Object.fromEntries(NAMES.map((name) => [name, new RegExp(patternOf(name), 'm').exec(text)?.[1]]));
}

function counts(text: string): string | undefined {
  return /\(([\d,]+ of [\d,]+ \w+) failed\)/.exec(text)?.[1];
}

function terminal(text: string): Read {
  const [, verdict, headline] = /^\S (PASS|FAIL|INCONCLUSIVE) {2}(.*)$/m.exec(text)!;
  const label = (name: string) => (/^[A-Z]/.test(name) ? `^${name.toLowerCase()} +` : `^latency .*?${name} `);
  const read = figures(text, (name) => `${label(name)}(${VALUE})`);
  return {
    verdict,
    headline: headline!.replaceAll('`', ''),
    ...read,
    counts: counts(/^availability.*/m.exec(text)?.[0] ?? ''),
  };
}

function markdown(source: string): Read {
  const [title, headline, ...rest] = textOf(new Marked().parse(source) as string).split('\n');
  const line = rest.find((each) => each.startsWith('Throughput ')) ?? '';
  const read = figures(line, (name) => `${name} (${VALUE})`);
  return { verdict: /[A-Z]+/.exec(title!)![0], headline, ...read, counts: counts(line) };
}

function page(html: string): Read {
  const shown = html.replace(/<(script|style)\b.*?<\/\1>/gs, '');
  const strip = textOf(/<ul class="tiles">.*?<\/ul>/s.exec(shown)?.[0].replaceAll('><', '> <') ?? '');
  return {
    verdict: /<title>\S ([A-Z]+)/.exec(shown)![1],
    headline: textOf(/<h1\b.*?<\/h1>/s.exec(shown)![0]),
    ...figures(strip, (name) => `(${VALUE})\\s+(?:Latency )?${name}`),
    counts: counts(strip),
  };
}

/** JUnit has no place for the counts. */
function junit(xml: string): Read {
  const [, failures, errors] = /failures="(\d+)" errors="(\d+)"/.exec(xml)!;
  return {
    verdict: failures !== '0' ? 'FAIL' : errors !== '0' ? 'INCONCLUSIVE' : 'PASS',
    headline: textOf(/name="result" value="(.*?)"/.exec(xml)![1]!),
    ...figures(xml, (name) => `name="${name}" value="(${VALUE})"`),
  };
}

export function readFormats(printed: Printed): Readonly<Record<keyof Printed, Read>> {
  const read = { terminal: terminal(printed.terminal), markdown: markdown(printed.markdown), page: page(printed.page) };
  return { ...read, junit: { ...junit(printed.junit), counts: read.terminal.counts } };
}
