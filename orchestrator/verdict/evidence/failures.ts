/** What failed while no fault was in force, and was judged by nothing: no objective, no alert, no threshold that selects it. */
import { groupBy } from '../../../kit/group_by.ts';
import type { LoadCheck, LoadSummary } from '../../load_summary.ts';
import type { Finding } from '../../model/evidence.ts';
import type { RunRecord } from '../../model/record.ts';
import { operationsOf, totalOf, usesLibrary } from '../load_seen.ts';
import { canFail } from '../thresholds.ts';
import type { Requests } from '../traffic.ts';
import { type EvidenceInput, isDrill, isWaived, type Load, missing, wasJudged } from './inputs.ts';
import { atNodes, NOUNS, served, sum } from './requests.ts';

/** Without the objective `availability`, errors and failed checks may have this share. A few never count. */
const FAILED_MAX = 0.05;
const FAILED_FEW = 2;
/** A script may provoke 404 or 401 on purpose, and a scenario may want an alert to fire under its load. Then half has to succeed. */
const INTENDED_MAX = 0.5;
/** An exception now and then is a failed operation; more than this share of them hides what failed. */
const THROWN_MAX = 0.01;

/** The share of the iterations that ended while a fault was in force. */
export function disturbedShare({ traffic: { iterations } }: Load): number {
  return iterations.all === 0 ? 0 : 1 - iterations.calm / iterations.all;
}

/** k6 has only totals of these, so faults excuse as many as ended during them. */
function isTooMany(failed: number, of: number, load: Load, most: number): boolean {
  const share = disturbedShare(load);
  return failed - share * of > (1 - share) * of * most;
}

export function exceptionFindings(load: Load): Finding[] {
  const { summary, thrown, exception } = load;
  const iterations = totalOf(summary, 'iterations');
  // The library meets faults without an exception. A plain script throws where it cannot connect or parse an answer.
  const isHiding = usesLibrary(summary)
    ? thrown > iterations * THROWN_MAX
    : isTooMany(thrown, iterations, load, THROWN_MAX);
  if (!isHiding) return [];
  return [missing(`the load script threw an exception in ${thrown} of ${iterations} iterations: ${exception}`)];
}

export function failureFindings(input: EvidenceInput, load: Load): Finding[] {
  const { record } = input;
  if (isDrill(record)) return [];
  const { availability } = record.scenario.objectives;
  const budget = availability === undefined ? FAILED_MAX : 1 - availability.value;
  const most = expectsTrouble(record) ? INTENDED_MAX : budget;
  const checks = isRead(input, /^k6_checks_/) ? [] : failedChecks(load, most);
  // The objective judges requests and operations. It does not know of an error in an answer with status 200.
  if (availability !== undefined) return checks;
  if (usesLibrary(load.summary))
    return [...(isRead(input, /^k6_operations_total$/) ? [] : failedOperations(load, most)), ...checks];
  const rows = isRead(input, /^k6_http_req(s_total|_failed_rate)$/)
    ? atNodes(record, load.traffic).filter(({ protocol }) => protocol !== 'HTTP')
    : atNodes(record, load.traffic);
  return [...failedRequests(rows, load.traffic.outsideLoad, most), ...checks];
}

function expectsTrouble({ scenario }: RunRecord): boolean {
  return scenario.criteria.some(({ expect, during }) => expect === 'firing' && during === undefined);
}

/** Whether one of the system's own alerts judges such a metric, or the scenario has said that it need not. */
function isRead(input: EvidenceInput, metric: RegExp): boolean {
  const readers = input.alerts.filter(({ isOwn, metrics }) => isOwn && metrics.some((name) => metric.test(name)));
  return readers.some(({ name }) => wasJudged(input, name) || isWaived(input, name));
}

function failedOperations(load: Load, most: number): Finding[] {
  const { summary } = load;
  const { all: operations, failed } = operationsOf(summary);
  const hasThreshold = summary.thresholds.some((each) => /^operations\{/.test(each.metric) && canFail(each));
  if (hasThreshold || failed <= FAILED_FEW || !isTooMany(failed, operations, load, most)) return [];
  return [
    missing(
      `${failed} of ${operations} operations failed, and nothing judges that: state the objective \`availability\``,
    ),
  ];
}

function failedRequests(all: readonly Requests[], outsideLoad: readonly Requests[], most: number): Finding[] {
  const selected = (rows: readonly Requests[]) => sum(rows.filter(({ hasThreshold }) => hasThreshold));
  // A threshold that selects mostly requests of setup() says little of the load.
  const isDiluted = selected(outsideLoad) > selected(all);
  return [...groupBy(all, ({ protocol }) => protocol)].flatMap(([protocol, ofProtocol]) => {
    // That none was served is said elsewhere.
    if (served(ofProtocol).length === 0) return [];
    const rows = ofProtocol.filter(({ hasThreshold }) => isDiluted || !hasThreshold);
    const next = `state the objective \`availability\`${protocol === 'HTTP' ? ', or give the script a threshold on `http_req_failed`' : ''}`;
    const judge = (some: readonly Requests[], failed: readonly Requests[], limit: number, of = '') => {
      const [count, total] = [sum(failed, 'calm'), sum(some, 'calm')];
      if (count <= FAILED_FEW || count <= total * limit) return [];
      const when = total < sum(some) ? ' outside the faults' : '';
      return [missing(`${count} of ${total} ${NOUNS[protocol]}s${of} failed${when}, and nothing judges that: ${next}`)];
    };
    const scenarios = groupBy(rows, ({ scenario }) => scenario);
    const errors = [...scenarios].flatMap(([scenario, some]) => {
      const failed = some.filter(({ outcome }) => outcome === 'error');
      return judge(some, failed, most, scenarios.size > 1 ? ` of k6's scenario "${scenario}"` : '');
    });
    const unserved = rows.filter(({ outcome }) => outcome !== 'served');
    return errors.length > 0 ? errors : judge(rows, unserved, INTENDED_MAX);
  });
}

/** Each check for itself: one that always fails must not hide among others that pass. */
function failedChecks(load: Load, most: number): Finding[] {
  const { summary } = load;
  const limited = new Set(summary.thresholds.filter(canFail).map(({ metric }) => metric));
  const checks = checksOfLoad(summary);
  const made = (some: readonly LoadCheck[]) => some.reduce((total, { passes, fails }) => total + passes + fails, 0);
  const isDiluted = made(summary.checks ?? []) > 2 * made(checks);
  if (limited.has('checks') && !isDiluted) return [];
  // The summary does not say which checks a threshold with tags selects, only how many of them failed.
  const judged = [...limited]
    .filter((metric) => metric.startsWith('checks{'))
    .reduce((total, metric) => total + totalOf(summary, metric, 'fails'), 0);
  return checks
    .filter(({ passes, fails }) => fails - judged > FAILED_FEW && isTooMany(fails - judged, passes + fails, load, most))
    .map(({ name, passes, fails }) =>
      missing(
        `${name === '' ? 'checks' : `the check "${name}"`} failed ${fails} of ${passes + fails} times, and nothing judges that: give the script a threshold on \`checks\``,
      ),
    );
}

/** Without those of setup() and teardown(); all as one without a name where k6 does not tell them apart. */
export function checksOfLoad(summary: LoadSummary): LoadCheck[] {
  const { checks = [] } = summary;
  if (checks.length > 0) return checks.filter(({ path }) => !/^::(setup|teardown)::/.test(path));
  const [passes, fails] = [totalOf(summary, 'checks', 'passes'), totalOf(summary, 'checks', 'fails')];
  return passes + fails === 0 ? [] : [{ name: '', path: '', passes, fails }];
}
