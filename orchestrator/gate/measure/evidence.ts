/** Checks that the whole script ran against the nodes, and that it found their answers right. */
import { listText } from '../../../basics/list_text.ts';
import type { Bill } from '../costs/changes.ts';
import type { Side } from '../record.ts';
import { percent } from '../regression/measures.ts';
import { UNTESTED } from '../versions/services.ts';
import type { LoadResult } from './load_result.ts';
import type { ScenarioSamples, Tally } from './samples.ts';

const FAILED_SHARE_MAX = 0.01;
const UNCLEAR_SHARE_MAX = 0.05;
/** A count of the head is too low if it is below this share of the base's count, and lower by this many standard deviations. */
const FEWER = { share: 0.9, deviations: 4 };
/** A request is many times larger, so a service that receives less for each gets hardly any. */
const BYTES_PER_REQUEST_MIN = 10;
const TIMING_ADVICE = 'add the time of each operation to a Trend named `operation_duration`';

/** Returns why a load is unusable even as a warm-up, or undefined if it is usable. */
export function whyUnusable({ summary, samples }: LoadResult): string | undefined {
  if (summary.iterations === 0) return 'no operation was answered';
  if (samples === undefined) return undefined;
  const [failed] = samples.failedOutside;
  if (failed !== undefined) return `the check "${failed}" of setup() failed`;
  const scenarios = [...samples.scenarios.values()];
  if (scenarios.some(({ requests }) => requests.all > 0)) return undefined;
  if (scenarios.some(({ others }) => others.all > 0))
    return `no request reached the nodes; they went to ${listOtherAddresses(scenarios)}: take the addresses from \`targets\` in GAMEDAY_LOAD`;
  if (scenarios.some(isTimed) || scenarios.some(({ exceptions }) => exceptions > 0)) return undefined;
  return `the script sent no HTTP, gRPC or WebSocket requests to the nodes; for another protocol, ${TIMING_ADVICE}`;
}

/** Returns why the answers of a measured load were wrong, if they were. Errors may be quick, so they must not count as work. */
export function wrongAnswers(result: LoadResult): string | undefined {
  const [share, detail] = failures(result).find(([each]) => each > FAILED_SHARE_MAX) ?? [];
  if (share !== undefined) return `${percent(share)} of the operations failed${detail ? ` (${detail})` : ''}`;
  const [crossed] = result.summary.crossed('answers');
  return crossed && `the script's threshold "${crossed}" was crossed`;
}

/**
 * Returns the shares that failed, each with a description. Scenarios and checks count separately, so that many good answers do not
 * hide a broken part.
 */
function failures({ summary, samples, errors }: LoadResult): [number, string?][] {
  const shareOf = ({ all, failed }: Tally) => failed / Math.max(1, all);
  const found: [number, string?][] = [];
  for (const [name, { requests, others, iterations, exceptions }] of samples?.scenarios ?? []) {
    const isAlone = samples!.scenarios.size === 1;
    const where = isAlone ? '' : ` of the scenario ${name}`;
    if (!summary.usesLibrary) found.push([Math.max(shareOf(requests), shareOf(others)), `requests${where}`]);
    const own = errors.filter(({ scenario }) => isAlone || scenario === name);
    const thrown = Math.max(exceptions, own.length) / Math.max(1, iterations.length);
    found.push([Math.min(1, thrown), `exceptions${where}: ${own[0]?.message ?? "see k6's log"}`]);
  }
  for (const [name, tally] of samples?.checks ?? []) found.push([shareOf(tally), `the check "${name}"`]);
  // The summary counts the requests of setup() and teardown(), too.
  if (samples === undefined || summary.usesLibrary) found.push([summary.failedShare]);
  return found;
}

/** Compares two loads with the same number of operations. Returns a message if the head gave clearly fewer answers. */
export function fewerAnswers(base: LoadResult, head: LoadResult): string | undefined {
  if (base.isCutShort || head.isCutShort) return undefined;
  for (const { kind, text, isCrossed, count } of head.summary.thresholds) {
    const before = base.summary.thresholds.find((each) => each.text === text)?.count ?? 0;
    if (kind === 'amount' && isCrossed && isFewer(count, before))
      return `the script's threshold "${text}" was crossed with a count of ${count}, where the base has ${before}`;
  }
  for (const [name, { answers }] of head.samples?.scenarios ?? []) {
    const before = base.samples?.scenarios.get(name)?.answers.good ?? 0;
    if (isFewer(answers.good, before))
      return `it returned ${answers.good} successful gRPC or WebSocket responses, while the base returned ${before}`;
  }
  return base.samples && head.samples && skippedCheck(base.samples.checks, head.samples.checks);
}

/**
 * Finds a check that only the base reached, since a script may leave an iteration after a bad answer. It finds nothing if the head
 * has checks with other names, as when names contain values.
 */
function skippedCheck(base: ReadonlyMap<string, Tally>, head: ReadonlyMap<string, Tally>): string | undefined {
  if ([...head.keys()].some((name) => !base.has(name))) return undefined;
  const [name, tally] = [...base].find(([each, { all }]) => !head.has(each) && isFewer(0, all)) ?? [];
  return tally && `the script never reached the check "${name}", which ran ${tally.all} times with the base`;
}

/** Whether a count is lower than chance explains. The standard deviation of a count of random events is its square root. */
function isFewer(count: number, before: number): boolean {
  return count < FEWER.share * before && before - count > FEWER.deviations * Math.sqrt(before + count);
}

/** Collects, over all loads of a gate, the doubts that make a pass inconclusive, and warns about what is not measured. */
export class Evidence {
  readonly #doubts = new Set<string>();
  readonly #warnings = new Set<string>();
  /** The head's counts for thresholds that ask for a minimum. */
  readonly #amounts = new Map<string, number>();
  readonly #warn: (text: string) => void;

  /** @param warn is called once for each distinct warning */
  constructor(warn: (text: string) => void) {
    this.#warn = warn;
  }

  /** The warnings that are no doubts. */
  get notes(): string[] {
    return [...this.#warnings].filter((text) => !this.#doubts.has(text));
  }

  get doubts(): string[] {
    const never = [...this.#amounts].filter(([, count]) => count === 0);
    const texts = never.map(
      ([text]) => `the count for the threshold "${text}" stayed at 0 with the head: check its responses`,
    );
    return [...this.#doubts, ...texts];
  }

  doubt(text: string): void {
    this.#doubts.add(text);
    this.note(text);
  }

  add(side: Side, isWarmUp: boolean, { summary, samples }: LoadResult): void {
    if (side !== 'head') return;
    for (const { kind, text, count } of summary.thresholds) {
      if (kind === 'amount') this.#amounts.set(text, count + (this.#amounts.get(text) ?? 0));
      if (kind === 'amount') this.note(`the threshold "${text}" depends on the load, so its count is only compared`);
      if (kind === 'size') this.note(`the threshold "${text}" is ignored: the gate sets the load`);
    }
    if (samples === undefined || isWarmUp) return;
    for (const [name, scenario] of samples.scenarios)
      this.#addScenario(samples.scenarios.size === 1 ? 'the script' : `the scenario ${name}`, scenario);
  }

  /**
   * A proxy or a cache may answer without the services under test. One that is the same on both sides needs no load.
   * @param differences each begins with the name of its service
   */
  addArrival(
    tested: readonly string[],
    { usage, requests }: Pick<Bill, 'usage' | 'requests'>,
    differences: readonly string[] = [],
  ): void {
    const bytesMin = BYTES_PER_REQUEST_MIN * [...requests.values()].reduce((sum, count) => sum + count, 0);
    const idle = tested.filter((service) => (usage?.get(service)?.receivedBytes ?? bytesMin) < bytesMin);
    if (idle.length === 0) return;
    const text = `hardly any load reached ${listText(idle)}`;
    const changed = idle.find((service) => differences.some((each) => each.startsWith(`${service}: `)));
    if (idle.length === tested.length)
      this.doubt(`${text}: make the script send requests that no proxy or cache can answer`);
    else if (changed !== undefined)
      this.doubt(`${text}, so the change to ${changed} was not measured: make the script call it, or ${UNTESTED}`);
    else this.note(text);
  }

  #addScenario(subject: string, scenario: ScenarioSamples): void {
    const { requests, others, iterations, answers } = scenario;
    const elsewhere = `requests to ${listOtherAddresses([scenario])}`;
    if (others.all > 2 * requests.all)
      this.doubt(
        `${subject} mostly sends ${elsewhere}, not to the nodes: take the addresses from \`targets\` in GAMEDAY_LOAD`,
      );
    else if (others.all > 0) this.note(`${subject} also sends ${elsewhere}, which are not timed`);
    else if (!isTimed(scenario))
      this.doubt(`${subject} sends the nodes nothing that the gate can time: ${TIMING_ADVICE}`);
    if (iterations.filter(({ isUnclear }) => isUnclear).length > UNCLEAR_SHARE_MAX * iterations.length)
      this.doubt(
        `${subject} does not get exactly one reply to each WebSocket message, or sleeps while waiting for a reply: ${TIMING_ADVICE}`,
      );
    else if (answers.calls > 0 && answers.good === 0)
      this.doubt(`${subject} got no successful gRPC or WebSocket response: check its requests`);
  }

  note(text: string): void {
    if (!this.#warnings.has(text)) this.#warn(text);
    this.#warnings.add(text);
  }
}

function isTimed({ iterations }: ScenarioSamples): boolean {
  return iterations.some(({ latencyMs }) => latencyMs > 0);
}

function listOtherAddresses(scenarios: readonly ScenarioSamples[]): string {
  const addresses = new Set(scenarios.flatMap(({ otherAddresses }) => [...otherAddresses]));
  return [...addresses].sort().slice(0, 3).join(', ');
}
