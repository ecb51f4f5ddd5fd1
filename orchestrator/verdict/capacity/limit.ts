/** Names what limits a service. Pure. */
import type { Limit, LimitKind } from '../../model/capacity.ts';
import {
  busyBridge,
  busyThread,
  cpuLimit,
  cpuNote,
  exit,
  fullMachine,
  lackOfUsers,
  memoryLimit,
  nearlyBusyThread,
  scriptMistake,
} from './resources.ts';
import type { Finder, Scene } from './scene.ts';
import {
  busyWorkers,
  concurrency,
  contendedLock,
  fullPool,
  growingQueue,
  levelPool,
  logLine,
  rateLimit,
  refusals,
  slowDependency,
  slowTimer,
} from './waits.ts';

/** A cause comes before its effects: a database without CPU fills the pool before it, and that fills a queue. */
const FINDERS: readonly Finder[] = [
  exit,
  scriptMistake,
  rateLimit,
  cpuLimit,
  memoryLimit,
  busyBridge,
  fullMachine,
  busyThread,
  lackOfUsers,
  slowDependency,
  contendedLock,
  fullPool,
  nearlyBusyThread,
  growingQueue,
  slowTimer,
  levelPool,
  busyWorkers,
];
/** These say less, so they count only if no step shows more. */
const LAST_RESORTS: readonly Finder[] = [logLine, refusals, concurrency];

const OF_TEST = [scriptMistake, busyBridge, fullMachine, lackOfUsers];
const OF_CPU: readonly LimitKind[] = ['cpu', 'thread', 'machine', 'k6', 'exit'];
const UNKNOWN = 'the run cannot tell: no member is at a limit, and no metric or log shows a wait';

/**
 * Returns the limit, and whether it is one of the test, so that the service may hold more.
 * @param scenes the nearest to the limit first. What happens only far beyond it, such as a full machine, is not the limit.
 */
export function limitOf(scenes: readonly Scene[]): { readonly limit: Limit; readonly isOfTest: boolean } {
  const usable = scenes.filter((scene, place) => place === 0 || ![exit, ...OF_TEST].some((find) => find(scene)));
  const found = [FINDERS, LAST_RESORTS]
    .values()
    .flatMap((finders) => usable.flatMap((scene) => finders.map((find) => ({ find, scene }))))
    .map(({ find, scene }) => ({ cause: find(scene), scene, find }))
    .find(({ cause }) => cause !== undefined);
  const { cause = { kind: 'unknown', text: UNKNOWN } as const, scene = scenes[0]! } = found ?? {};
  const isOfTest = found !== undefined && OF_TEST.includes(found.find);
  const notes = [
    ['log', 'exit'].includes(cause.kind) ? undefined : logLine(scene)?.text,
    OF_CPU.includes(cause.kind) ? undefined : cpuNote(scene),
  ];
  return { limit: { ...cause, notes: notes.filter((note) => note !== undefined) }, isOfTest };
}
