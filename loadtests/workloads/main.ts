/** The k6 script of every ready-made workload. `GAMEDAY_LOAD` names the workload. */
import exec from 'k6/execution';
import { LOAD_DEFAULTS, readLoadInput } from '../lib/environment.ts';
import { loadOptions } from '../lib/options.ts';
import { askMethods, askRoles } from './bridge.ts';
import { leadersOf } from './leader_route.ts';
import { workloadNamed } from './list.ts';
import { type Choice, choicesOf, choose, ownMix, ownReadShare } from './mix.ts';
import { Reader } from './reader.ts';
import { readerChoices, readerRate, readerScenario } from './reader_plan.ts';
import { AT_ONCE, WorkloadUser } from './user.ts';

/** The set-up of a system that makes fewer keys a second is given up. */
const KEYS_PER_SECOND_MIN = 10;

const { workload: name } = readLoadInput(__ENV);
const workload = workloadNamed(name)!;
if (workload === undefined) throw new Error(`GAMEDAY_LOAD: workload = ${name}: there is no such workload`);
const given = readLoadInput(__ENV, { ...LOAD_DEFAULTS, readShare: ownReadShare(workload) });
const input = { ...given, keys: given.keys ?? workload.keys ?? 0 };

const readsPerSecond = readerRate(workload, input, input.targets.length);
const ofLoad = loadOptions(input);

export const options = {
  ...ofLoad,
  scenarios: { ...ofLoad.scenarios, ...(readsPerSecond > 0 && { readers: readerScenario(input) }) },
  // A workload's set-up gives up by itself, after a number of deadlines.
  setupTimeout: `${Math.ceil(60 + 20 * input.deadlineSeconds + input.keys / KEYS_PER_SECOND_MIN)}s`,
  batchPerHost: AT_ONCE,
};

interface Start {
  /** The nodes that lead before the load; null if clients send to any node. */
  readonly leaders: readonly number[] | null;
  readonly choices: readonly Choice[];
  readonly shared: unknown;
}

export function setup(): Start {
  // The question makes the bridge poll all nodes for some seconds.
  const found = input.sendTo === 'any' ? [] : leadersOf(askRoles(input.targets[0]!));
  const { sendTo = found.length > 0 ? 'leader' : 'any', mix = ownMix(workload, input.readShare) } = input;
  const leaders = sendTo === 'leader' ? found : null;
  const choices = choicesOf(workload, mix, askMethods(input.targets));
  const first = new WorkloadUser(input, 0, leaders);
  first.begin();
  return { leaders, choices, shared: workload.setUp(first, choices) };
}

// k6 runs this module once for each virtual user, so this is the user's own.
let user: WorkloadUser | undefined;

export default function operation({ leaders, choices, shared }: Start): void {
  user ??= new WorkloadUser(input, __VU, leaders);
  const store = user;
  store.iterate(() => workload.operate(store, shared, choose(choices, store.random.float())));
}

/** The whole life of one node's reader. It lasts even without reads, because a counted load counts finished iterations. */
export function reader({ leaders, choices, shared }: Start): void {
  const store = new Reader(input, exec.scenario.iterationInTest, leaders);
  const reads = readerChoices(workload, choices);
  const read = () => workload.operate(store, shared, choose(reads, store.random.float()));
  store.readUntilEnd(readsPerSecond, reads.length > 0 ? read : undefined);
}
