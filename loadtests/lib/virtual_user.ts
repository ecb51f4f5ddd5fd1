/** The base of every virtual user, for any system: a client that runs in k6. */
import { sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { plannedOperations } from '../profiles.ts';
import { Client, type Runtime } from './client.ts';
import type { LoadInput } from './environment.ts';
import { Members } from './members.ts';
import { LoadMetrics } from './metrics.ts';
import { runBlocking } from './steps.ts';

/** k6's: goes to the file of `--console-output`. */
declare const console: { log(line: string): void };

/** k6 pushes its metrics once a second, so a client of a closed loop need not touch all series more often than this. */
const TOUCH_EVERY_MS = 500;

/** The tags keep a question about the members out of the requests of the load. */
const ASK_MEMBERS = {
  timeout: '1s',
  responseType: 'text',
  tags: { name: 'members', gameday_address: 'setup' },
} as const;

export class VirtualUser extends Client<LoadMetrics> {
  /** @param number k6's of the virtual user; 0 in setup() */
  constructor(input: LoadInput, number: number) {
    super(input, number, k6Runtime(input));
  }

  /** Runs one iteration when it is due. */
  iterate(run: () => void): void {
    runBlocking(this.stepsOfIteration(() => void run()));
  }
}

/** Returns the runtime of one virtual user. */
export function k6Runtime(input: LoadInput): Runtime<LoadMetrics> {
  const touchEveryMs = input.clients === undefined ? 0 : TOUCH_EVERY_MS;
  // k6 makes a new object of many getters whenever `exec.instance` or `exec.scenario` is read, which takes tens of microseconds.
  let instance: typeof exec.instance | undefined;
  let startSeconds: number | undefined;
  const k6 = () => (instance ??= exec.instance);
  return {
    log: (line) => console.log(line),
    sleep,
    newMetrics: (listener) =>
      new LoadMetrics(plannedOperations(input), listener, input.isUnwatched ? Infinity : touchEveryMs),
    isMember: input.membersUrl === undefined ? undefined : membersAt(input.membersUrl),
    monotonic: () => k6().currentTestRunDuration,
    startSeconds: () => (startSeconds ??= exec.scenario.startTime / 1000),
    iteration: () => exec.scenario.iterationInTest,
    completed: () => k6().iterationsCompleted,
  };
}

function membersAt(url: string): (node: number) => boolean {
  const ask = () => {
    const response = http.get(url, ASK_MEMBERS);
    return response.status === 200 ? (response.json() as number[]) : null;
  };
  const members = new Members(ask, () => Date.now());
  return (node) => members.has(node);
}
