/**
 * The load of `gameday bench avalanche`: one request for each transaction, answered when that is accepted, confirmed or final.
 *
 * Variables: TARGETS base URLs, asked in turn; TRANSACTIONS a file with one body in each line, of which the first WARM_UP are not measured;
 * WAIT `accepted`, `confirmed` or `final`; VUS; RATE a second for an open model, or 0 for a closed one; SUMMARY the file for the result.
 */
import { sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { Counter, Trend } from 'k6/metrics';
import type { Options } from 'k6/options';
import { signedTransactions } from './client.ts';

const urls = __ENV.TARGETS!.split(',').map((target) => `${target}/transactions?wait=${__ENV.WAIT}`);
const vus = Number(__ENV.VUS);
const rate = Number(__ENV.RATE);
const warmUp = Number(__ENV.WARM_UP);
const bodies = signedTransactions('TRANSACTIONS');
const parameters = { headers: { 'Content-Type': 'application/json', 'Request-Timeout': '30' } };
const wanted = __ENV.WAIT === 'confirmed' ? '"confirmedAt"' : `"status":"${__ENV.WAIT}"`;

/** A user that is refused tries again after this time. */
const REFUSED_SECONDS = 0.05;

const failures = new Counter('failures');
const waited = new Trend('waited_ms');
const ended = new Trend('ended_ms');

export const options: Options = {
  scenarios: {
    load:
      rate > 0
        ? {
            executor: 'constant-arrival-rate',
            rate,
            duration: `${Math.ceil(bodies.length / rate)}s`,
            preAllocatedVUs: vus,
          }
        : { executor: 'shared-iterations', vus, iterations: bodies.length },
  },
  systemTags: [],
  summaryTrendStats: ['count', 'min', 'med', 'max', 'p(95)'],
};

export default function iteration(): void {
  const number = exec.scenario.iterationInTest;
  if (number >= bodies.length) return;
  // In a closed model a user stays with one process, or all would end up waiting at the slowest.
  const post = () => http.post(urls[(rate > 0 ? number : __VU) % urls.length]!, bodies[number]![0], parameters);
  let answer = post();
  let refusedMs = 0;
  for (; answer.status === 503; answer = post()) {
    refusedMs += answer.timings.duration + 1000 * REFUSED_SECONDS;
    sleep(REFUSED_SECONDS);
  }
  const { status, body, timings } = answer;
  if (status !== 202 || !(String(body).includes(wanted) || String(body).includes('"status":"final"'))) {
    failures.add(1);
    throw new Error(`${status}: ${body}`);
  }
  if (number < warmUp) return;
  waited.add(refusedMs + timings.blocked + timings.duration);
  ended.add(Date.now());
}

export function handleSummary(data: unknown): Record<string, string> {
  return { [__ENV.SUMMARY!]: JSON.stringify(data) };
}
