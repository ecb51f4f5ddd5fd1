/** Asks the nodes for their roles and their entries before a ready-made workload begins. */
import { setTimeout as delay } from 'node:timers/promises';
import { kindNamed, readerRate, workloadNamed } from '../../loadtests/workloads/list.ts';
import { noteEarlierKeys } from '../checking/earlier_keys.ts';
import { rolesAtBridge } from '../checking/leader_reads.ts';
import { LEADER } from '../model/bridge.ts';
import { givenNodes } from '../model/containers.ts';
import { GamedayError } from '../model/error.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { askBridge, entriesAtBridge, methodsAtBridge } from '../programs/bridge_api.ts';
import type { LoadContext } from './context.ts';

/**
 * How long to wait for a leader. A write has already succeeded, but `role()` may lag. A system without leaders waits the whole
 * time.
 */
const ELECTION_MS = 3000;
const POLL_MS = 100;
const OPEN_MS = 30_000;

type Addressed = Pick<LoadContext, 'options' | 'journal' | 'targets'>;

/**
 * Records to which nodes the clients of a workload send, and which further ways of its mix read.
 * @throws LOAD_FAILED
 */
export async function routeWorkload({ options, journal, targets }: Addressed): Promise<void> {
  const { scenario } = journal.record;
  if (scenario.load.workload === undefined) return;
  // Where the driver routes, it finds the leader itself.
  const sendTo = options.loaded.manifest.routes
    ? 'any'
    : await chooseSendTo(scenario.load, targets[0]!, options.signal);
  const { calls } = await methodsAtBridge(targets[0]!, options.signal);
  const workload = workloadNamed(scenario.load.workload)!;
  const isReadingWay = (name: string) => kindNamed(workload, name, calls)?.method.startsWith('reads.');
  const ways = Object.keys(scenario.load.mix ?? {}).filter(isReadingWay);
  const load = { ...scenario.load, sendTo, ...(ways.length > 0 && { readingWays: ways }) };
  journal.update({ scenario: { ...scenario, load } });
}

/**
 * Lets the bridge open its first connections before the load, and so before any fault. A node that takes none is left to
 * the load, and to the evidence of what it was asked.
 */
export async function openConnections({ options, journal, targets }: Addressed): Promise<void> {
  const { scenario } = journal.record;
  const workload = workloadNamed(scenario.load.workload);
  if (options.loaded.manifest.connect === undefined) return;
  const hasReaders = workload !== undefined && readerRate(workload, scenario.load, targets.length) > 0;
  const request = { method: 'POST', timeoutMs: OPEN_MS, signal: options.signal } as const;
  await Promise.allSettled(
    targets.map((url) => askBridge(`${url}/connections${hasReaders ? '?readers' : ''}`, request)),
  );
  options.signal.throwIfAborted();
}

/** Chooses between the leader and any node. `url` is that of any node at the bridge. Throws LOAD_FAILED. */
async function chooseSendTo(
  { sendTo }: Pick<LoadPlan, 'workload' | 'sendTo'>,
  url: string,
  signal: AbortSignal,
): Promise<'leader' | 'any'> {
  const methods = await methodsAtBridge(url, signal);
  if (sendTo === 'any') return sendTo;
  if (methods.role && (await hasLeader(url, signal))) return 'leader';
  if (sendTo === undefined) return 'any';
  const why = methods.role
    ? `no node's \`role()\` returned "${LEADER}" within ${ELECTION_MS / 1000} s: correct it`
    : "the manifest's `connect` returns no `role()`: add it";
  throw new GamedayError('LOAD_FAILED', `the load has \`send_to: leader\`, but ${why}, or use \`send_to: any\``);
}

async function hasLeader(url: string, signal: AbortSignal): Promise<boolean> {
  const deadline = performance.now() + ELECTION_MS;
  while (!(await rolesAtBridge(url, signal)).includes(LEADER)) {
    if (performance.now() >= deadline) return false;
    await delay(POLL_MS, undefined, { signal });
  }
  return true;
}

/**
 * Records the entries that newly started nodes hold before the load, so that the checker does not take them for phantom
 * writes. Nodes that Gameday did not start may have other writers.
 */
export async function noteEarlierEntries({ options, journal, targets }: LoadContext): Promise<void> {
  const { workload, history } = options.loaded.scenario.load;
  const { manifest } = options.loaded;
  const readAll = workload === undefined ? givenNodes(manifest) && manifest.checkers?.readAll : entriesAtBridge;
  if (!readAll || !history || manifest.elsewhere !== undefined) return;
  const urls = readAll === entriesAtBridge ? targets : journal.record.nodes.map(({ url }) => url);
  const problem = await noteEarlierKeys(journal.directory.path, urls, options.signal, readAll);
  if (problem === undefined) return;
  const message = `\`readAll()\` failed before the load (${problem}), so entries that nobody wrote will not be noticed: let it return no entries for an empty store`;
  const change = { text: message, alerts: ['ImpossibleRead'], isOfLoad: true } as const;
  journal.update({ changes: [...(journal.record.changes ?? []), change] });
  options.emit({ type: 'warning', message });
}
