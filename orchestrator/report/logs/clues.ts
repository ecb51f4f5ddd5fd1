/** Ranks the new lines around a failure by their words, their time and their writer. */
import { isAboutData, isAccessLine, isSerious } from '../../inputs/logs/patterns.ts';
import { readableLine } from '../../inputs/logs/readable.ts';
import type { Clue } from '../../model/clues.ts';
import { RUN_FILES } from '../../model/record.ts';
import { distance, type FailureTimes, SLACK_MS } from './failure_times.ts';
import type { NewLine } from './novelty.ts';

const CLUES_MAX = 10;
const TEXT_LENGTH_MAX = 300;

/** An ordinary line falls below this when it is a few seconds away from the failure. */
const SCORE_MIN = 0.25;

interface Topic {
  readonly words: { test(text: string): boolean };
  readonly weight: number;
  /** The distance from the failure at which the weight is halved, if that is not the usual one. */
  readonly halfMs?: number;
}

/** Lost connections are the symptom of every fault. */
const LOST_CONNECTION: Topic = {
  words:
    /connect(?:ion|ing)?\b.*\b(?:lost|closed|refused|reset)|(?:error|fail|could not|unable|lost).*\bconnect|ECONN|EAI_AGAIN|ENOTFOUND|is starting up|broken pipe|\bEOF\b/i,
  weight: 2,
};
/** Where data are wrong, what a member says of its data counts at any level. */
const STORED_DATA: Topic = { words: { test: isAboutData }, weight: 3 };
/** The weights of a mere symptom, and of an error. */
const WEIGHTS = { symptom: 2, error: 5 };

/** What a line is about, and how much that usually explains. The first match counts. */
const TOPICS: readonly Topic[] = [
  // The exception of a stack trace.
  { words: /^(?:Caused by: |[\w.$]+(?:Error|Exception): )/, weight: 6 },
  // Failed requests are in the report anyway, and served ones explain nothing.
  { words: { test: (text) => isAccessLine(text) && !/error|fail|warn|slow|\b[45]\d\d\b/i.test(text) }, weight: 0 },
  { words: { test: (text) => isAccessLine(text) && !/error|fail/i.test(text) }, weight: 2 },
  LOST_CONNECTION,
  {
    words: /\b(?:panic|assert|segfault|segmentation|out of memory|no space|ENOSPC|uncaught|unhandled)/i,
    weight: 6,
  },
  // Data are thrown away, or are not what they were. That can be long after they were written.
  {
    words:
      /\b(?:drop|discard|flush|truncat|wip|purg|evict|los[est]|delet|remov|reset|restor|recover)\w*\W+(?:[\w,]+\W+){0,2}(?:data|entr|messages|records|writes|keys|log\b|wal\b)|\b(?:corrupt|diverg|roll(?:ed|ing)? ?back|rewind|mismatch|last (?:completed|committed|applied|valid))/i,
    weight: 6,
    halfMs: 30_000,
  },
  // The leader changes.
  {
    words: /\b(?:switch|new|bec[ao]m|elected|step)\w*\W(?:\w+\W){0,2}(?:leader|master|primary|down)\b|\bpromot/i,
    weight: 5,
  },
  { words: { test: (text) => isSerious(text) && !/\b(?:warn(?:ing)?|wrn)\b/i.test(text) }, weight: 5 },
  { words: { test: isSerious }, weight: 3.5 },
  { words: /fail-?over|\belect|leader|quorum|resync|snapshot|time-?out|slow|stall/i, weight: 2 },
  { words: /^/, weight: 1 },
];

/** A line that continues another one, as those of a stack trace do. */
const CONTINUATION =
  /^(?:\s(?!\s*\W?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL))|Traceback |Emitted 'error' event |.*\bthrow new |Node\.js v\d|(?:node:|file:|\/)\S+:\d+$|\P{L}*$)/u;

/** The factors by which a line's weight is multiplied. */
const FACTORS = {
  implicated: 1.2,
  named: 3,
  /** The fault explains the lines that end with it, but not those that go on. */
  goesOn: 4,
  /** What several processes log is an event of the cluster, not a detail of one. */
  severalLogs: 1.4,
  /** A client only sees symptoms. */
  client: 0.4,
  harmlessBefore: 0.3,
  /** For each better clue on the same topic, so that three clues tell three things. */
  sameTopic: 0.55,
  /** For each better clue that the same process logged within a second. */
  sameBurst: 0.8,
};
/** The distances at which a turn adds half of its weight, and at which a line outside the failure has half of its own. */
const HALF_MS = { turn: 1000, outside: 3000 };

/** Returns the best clues first, one for each pattern. */
export function rankClues(lines: readonly NewLine[], times: FailureTimes): Clue[] {
  const turns = times.turns.map((at) => ({ from: at, to: at }));
  const away = ({ line }: NewLine) => distance(line.at, times.failing);
  const ordered = lines.toSorted((a, b) => away(a) - away(b) || a.line.at - b.line.at || a.line.number - b.line.number);
  // Of the causes in a Java stack trace, the last one is the root.
  const causes = lines.filter(({ line }) => line.text.startsWith('Caused by: '));
  const isWrapper = (found: NewLine) =>
    causes.includes(found) &&
    causes.some(
      ({ source, line }) => source === found.source && line.at === found.line.at && line.number > found.line.number,
    );
  let candidates = [...Map.groupBy(ordered, ({ pattern }) => pattern).values()].flatMap((alike) => {
    const found = alike.find(({ suspicion }) => suspicion === 'named') ?? alike[0]!;
    const { source, line, wasHarmless, wasAtStart, suspicion } = found;
    const text = readableLine(line.text);
    if (CONTINUATION.test(text) || isOwnNoise(source, text) || isWrapper(found)) return [];
    const topic = topicOf(text.slice(0, TEXT_LENGTH_MAX), times);
    // That a client cannot connect during a fault only repeats the fault.
    if (source.member === undefined && topic === LOST_CONNECTION && distance(line.at, times.faults) === 0) return [];
    if (wasAtStart && topic.weight <= 1) return [];
    let score = topic.weight / (1 + away(found) / (topic.halfMs ?? HALF_MS.outside));
    score *= 1 + 0.5 / (1 + distance(line.at, turns) / HALF_MS.turn);
    if (source.member === undefined) score *= FACTORS.client;
    if (suspicion !== undefined) score *= FACTORS[suspicion];
    if (found.goesOn && !isAccessLine(text)) score *= FACTORS.goesOn;
    const logs = new Set(alike.map((each) => each.source.name)).size;
    if (logs > 1) score *= FACTORS.severalLogs;
    if (wasHarmless) score *= FACTORS.harmlessBefore;
    const isTelling = found.goesOn || (suspicion === 'named' && topic.weight > WEIGHTS.symptom);
    const explains = source.member !== undefined && isTelling && !isAccessLine(text);
    return score < SCORE_MIN && topic.weight <= 1 ? [] : [{ ...found, text, logs, topic, score, explains }];
  });
  // Once a member has explained itself, that comes first, and of the unsuspected others only errors are news.
  const explanations = candidates.filter(({ explains }) => explains);
  if (explanations.length > 0)
    candidates = candidates.filter(
      ({ source, suspicion, topic }) =>
        suspicion !== undefined || topic.weight >= WEIGHTS.error || explanations.some((each) => each.source === source),
    );
  const ofNamed = explanations.filter(({ suspicion }) => suspicion === 'named');
  const clues: Clue[] = [];
  while (candidates.length > 0 && clues.length < CLUES_MAX) {
    const choice = clues.length === 0 && ofNamed.length > 0 ? ofNamed : candidates;
    const { source, line, text, count, until, logs, pattern, topic } = choice.reduce((a, b) =>
      b.score > a.score ? b : a,
    );
    clues.push({
      at: line.at,
      source: source.name,
      ...(source.member !== undefined && { isOfMember: true as const }),
      file: `${RUN_FILES.logs}/${source.file}`,
      line: line.number,
      text: text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text,
      count,
      ...(count > 1 && { until }),
      ...(logs > 1 && { logs }),
    });
    candidates = candidates.filter((each) => each.pattern !== pattern);
    for (const each of candidates) {
      if (each.topic === topic) each.score *= FACTORS.sameTopic;
      if (each.source === source && Math.abs(each.line.at - line.at) < SLACK_MS) each.score *= FACTORS.sameBurst;
    }
  }
  return clues;
}

function topicOf(text: string, { isOfData }: FailureTimes): Topic {
  const topic = TOPICS.find(({ words }) => words.test(text))!;
  const isPlain = topic.weight < STORED_DATA.weight && topic !== LOST_CONNECTION && !isAccessLine(text);
  return isOfData && isPlain && STORED_DATA.words.test(text) ? STORED_DATA : topic;
}

/** Apart from a script's exceptions, k6 logs what the verdict says anyway. */
function isOwnNoise({ name }: NewLine['source'], text: string): boolean {
  return name === 'k6' && !/^\w*Error: /.test(text);
}
