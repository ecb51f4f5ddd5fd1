/**
 * Tells a misspelt or renamed metric from one that the run only lacks. Edit distance cannot: `jobs_acked` is nearer to
 * `jobs_unacked` than `node_cpu` is to `node_cpu_seconds_total`. So names are compared word by word. Pure.
 */

import { distance } from 'fastest-levenshtein';
import { nearest } from '../../../basics/suggestion.ts';
import { isFailureWord } from './outcomes.ts';

const TIME_UNIT = /^((milli|micro|nano)?seconds?|secs?|ms|millis)$/;
/** The words that come and go between versions, libraries and OpenTelemetry's conventions. */
const FILLER = /^(total|count|bucket|sum|bytes?|ratio|percent|server|debugging)$/;
/** Libraries name the one metric of HTTP requests with any of these. */
const HTTP_FILLER = /^(requests?|duration|latency)$/;

/** A run often goes without the TLS of production, so `https` is no slip for `http`. */
const SCHEME = /^(http|grpc|amqp|smtp|redis)s?$/i;

/** Published programs and exporters have one of these after their prefix. */
const OF_EXPORTERS = ['build_info', 'exporter_build_info', 'server_version', 'up'];

/** A prefix is the namespace of a program if so many metrics have it. */
const NAMESPACE_METRICS_MIN = 3;

/** An exporter with so many metrics has optional parts, such as the collectors of node-exporter. */
const EXPORTER_METRICS_MIN = 50;

/** Whether two words differ by a slip of the finger: one letter, or two that are swapped. */
export function isTypo(one: string, other: string): boolean {
  const digits = (word: string) => word.replaceAll(/\D/g, '');
  if (Math.min(one.length, other.length) < 4 || one[0] !== other[0] || digits(one) !== digits(other)) return false;
  if (SCHEME.test(one) && SCHEME.test(other)) return false;
  const edits = distance(one, other);
  return edits === 1 || (edits === 2 && [...one].sort().join('') === [...other].sort().join(''));
}

/** Reduces `failed`, `failures` and `fail` to one word, and a plural to its singular. */
export function stem(word: string): string {
  return word
    .toLowerCase()
    .replace(/^fail(ed|ures?|ing)$/, 'fail')
    .replace(/^err(ors?|ored|s)$/, 'err')
    .replace(/^latenc(y|ies)$/, 'duration')
    .replace(/ies$/, 'y')
    .replace(/(?<=\w\w[^s])s$/, '');
}

interface Name {
  readonly text: string;
  /** The words that say what is measured. */
  readonly words: readonly string[];
  /** The part of a histogram. Its `_count` is like any counter, and has none. */
  readonly part: string | undefined;
  readonly unit: 'time' | 'bytes' | undefined;
}

function readName(text: string): Name {
  const all = text
    .replace(/_in(?=_(bytes|seconds))/, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_')
    .toLowerCase()
    .split(/[^a-z\d]+/);
  const isFiller = (word: string) =>
    word === '' || FILLER.test(word) || TIME_UNIT.test(word) || (all.includes('http') && HTTP_FILLER.test(word));
  const timeUnit = all.some((word) => TIME_UNIT.test(word)) ? 'time' : undefined;
  const unit = all.includes('bytes') ? 'bytes' : timeUnit;
  return {
    text,
    words: all.filter((word) => !isFiller(word)).map(stem),
    part: /_(bucket|sum)$/.exec(text)?.[1],
    unit: text.endsWith('_count') ? undefined : unit,
  };
}

function isCounter(name: string): boolean {
  return /_(total|count)$/.test(name);
}

/** Whether two names have different units of time, so that a limit for one is wrong for the other. */
export function differInUnit(one: string, other: string): boolean {
  const [first, second] = [one, other].map((name) => /_(seconds|(?:milli|micro|nano)seconds|ms)(_|$)/.exec(name)?.[1]);
  return first !== undefined && second !== undefined && first !== second && !/_count$/.test(one);
}

/** Returns the names that are the given one in another spelling, the nearest first. */
export function twinsOf(name: string, names: readonly string[]): string[] {
  const wanted = readName(name);
  // `prometheus_http_requests_total` is not the `http_requests_total` of the team's service.
  const isOfExporter = (word: string) => OF_EXPORTERS.some((ending) => names.includes(`${word}_${ending}`));
  const isNamespace = (word: string) =>
    !isFailureWord(word) &&
    !isOfExporter(word) &&
    names.filter((each) => each.startsWith(`${word}_`)).length >= NAMESPACE_METRICS_MIN;
  const isTwin = ({ text, words, part, unit }: Name): boolean => {
    // Only a rule gives a name with colons, so that it cannot come later as a counter does.
    if (name.includes(':') && text.includes(':') && distance(name, text) <= 2) return true;
    if (part !== wanted.part || (unit ?? wanted.unit) !== (wanted.unit ?? unit)) return false;
    // A count of things is not their duration or size.
    if (wanted.unit !== undefined && unit === undefined && isCounter(text) !== isCounter(name)) return false;
    if (text.endsWith(`_${name}`) && name.split('_').length > 2) return isNamespace(text.slice(0, -name.length - 1));
    const onlyWanted = wanted.words.filter((word) => !words.includes(word));
    const onlyFound = words.filter((word) => !wanted.words.includes(word));
    if (onlyWanted.length + onlyFound.length === 0) return words.length > 0;
    if (onlyWanted.length === 1 && onlyFound.length === 1) return isTypo(onlyWanted[0]!, onlyFound[0]!);
    return false;
  };
  const isMisspelt = (text: string) => {
    const [written, found] = [name.split('_'), text.split('_')];
    const differing = written.filter((word, place) => word !== found[place]);
    const isOneWord = written.length === found.length && differing.length === 1;
    return isOneWord && isTypo(differing[0]!, found[written.indexOf(differing[0]!)]!);
  };
  return names
    .filter((text) => text !== name && (isMisspelt(text) || isTwin(readName(text))))
    .sort((a, b) => distance(name, a) - distance(name, b));
}

/** Returns the names that are the given one without one of its words, which may have become the value of a label. */
export function twinsWithoutWord(name: string, names: readonly string[]): { word: string; twin: string }[] {
  const words = name.split('_');
  return words.flatMap((word, place) => {
    const twin = words.toSpliced(place, 1).join('_');
    return place > 0 && names.includes(twin) ? { word, twin } : [];
  });
}

/** Returns a name that has the same beginning and all words of the given one, as `orders_created_total` for `orders_total`. */
export function withMoreWords(name: string, names: readonly string[]): string | undefined {
  const words = name.split('_');
  return names.find((each) => each.startsWith(`${words[0]}_`) && words.every((word) => each.split('_').includes(word)));
}

/** Returns the most similar name, for a reader to judge. */
export function nearestName(name: string, names: readonly string[]): string | undefined {
  return twinsOf(name, names)[0] ?? withMoreWords(name, names) ?? nearest(name, names);
}

/**
 * Says why a program that has these names may have another one at home, or later.
 * @param absent the clause that says that it does not exist
 */
export function whyOptional(name: string, names: readonly string[], absent: string): string | undefined {
  // A rule that the run does not load may record it.
  if (name.includes(':')) return absent;
  const [part, program = ''] = /^([^_]+_)[^_]+_/.exec(name) ?? [];
  const ofProgram = names.filter((each) => each.startsWith(program));
  if (
    part !== undefined &&
    ofProgram.length >= EXPORTER_METRICS_MIN &&
    !ofProgram.some((each) => each.startsWith(part))
  )
    return `the run has \`${program}\` metrics, but none that begins with \`${part}\``;
  // These depend on the kernel and the hardware.
  if (/^(node|container)_/.test(name)) return `there is no metric \`${name}\` on this machine`;
  // A counter or a histogram with labels has no series until it is used. One that exists with more words is renamed.
  const mayComeWithUse = /_(total|count|sum|bucket)$/.test(name) && withMoreWords(name, names) === undefined;
  return mayComeWithUse ? `its series may appear on first use: ${absent}` : undefined;
}
