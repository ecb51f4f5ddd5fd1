/** The k6 script of every ready-made workload. `GAMEDAY_LOAD` names the workload. */
import { loadOptions } from '../lib/options.ts';
import { runBlocking, type Steps } from '../lib/steps.ts';
import { k6Runtime } from '../lib/virtual_user.ts';
import { httpBridge } from './http_bridge.ts';
import { type Start, WorkloadLoad } from './load.ts';
import { readerScenario } from './reader_plan.ts';
import { AT_ONCE } from './user.ts';

/** The set-up of a system that makes fewer keys a second is given up. */
const KEYS_PER_SECOND_MIN = 10;

const load = new WorkloadLoad(__ENV);
const { input, readsPerSecond } = load;
const ofLoad = loadOptions(input);

export const options = {
  ...ofLoad,
  scenarios: { ...ofLoad.scenarios, ...(readsPerSecond > 0 && { readers: readerScenario(input) }) },
  // A workload's set-up gives up by itself, after a number of deadlines.
  setupTimeout: `${Math.ceil(60 + 20 * input.deadlineSeconds + input.keys / KEYS_PER_SECOND_MIN)}s`,
  batchPerHost: AT_ONCE,
};

const newHost = () => ({ runtime: k6Runtime(input), bridge: httpBridge(input.targets) });

export function setup(): Start {
  return runBlocking(load.setUp(newHost()));
}

// k6 runs this module once for each virtual user, so this is the user's own.
let iteration: (() => Steps) | undefined;

export default function operation(start: Start): void {
  iteration ??= load.client(__VU, start, newHost());
  runBlocking(iteration());
}

export function reader(start: Start): void {
  const host = newHost();
  runBlocking(load.reader(host.runtime.iteration(), start, host));
}
