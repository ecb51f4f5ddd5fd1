/** The defects that can be planted in `store/`, each with the one scenario that finds it on every backend. */

export type BackendName = 'processes' | 'compose' | 'kubernetes' | 'elsewhere';

export interface Defect {
  /** The value of `DEFECT` for the server. */
  readonly name: string;
  readonly title: string;
  readonly nodes: number;
  /** The nodes ask a server `db` for each read. */
  readonly hasDatabase?: true;
  /** The load is the workload `set` through `connect`, and not the plain script. */
  readonly isWorkload?: true;
  readonly seconds: number;
  readonly faults: readonly object[];
  /** Fields of the scenario that replace its criteria. */
  readonly terms?: object;
  /** The one reason why the run fails, with its figures. */
  readonly reason: RegExp;
  /** A further reason, where Gameday can see that a member has ended. */
  readonly exit?: RegExp;
  /** The reason where it cannot, if that is another. */
  readonly unseenExit?: RegExp;
  /** What `check` says on the backends that cannot run the scenario. */
  readonly refusals?: Partial<Record<BackendName, RegExp>>;
}

const fault = (fields: object) => ({ name: 'fault', at: '5s', heal_after: '4s', ...fields });
const KILL = fault({ kill: 'node:0', heal_after: '2s' });
const staleAnswers = (count: number) => new RegExp(`^k6 crossed the threshold .* on stale_answers: it was ${count}$`);
const notBack = (what: string) => new RegExp(`^the service did not come back after the fault .* later, ${what}`);
const ALL_FAIL = notBack('100 % of the requests failed');
const THREE_LOST = /^AcknowledgedWriteLost: 3 of \d+ acknowledged writes are lost/;

export const DEFECTS: readonly Defect[] = [
  {
    name: 'half-fail',
    title: 'half of the requests fail after a kill',
    nodes: 1,
    seconds: 20,
    faults: [KILL],
    reason: notBack('(4[7-9]|5[0-3]) % of the requests failed'),
  },
  {
    name: 'stale-lock',
    title: 'a lock file keeps a killed node from getting ready',
    nodes: 1,
    seconds: 20,
    faults: [KILL],
    reason: notBack('node 0 .*answered 503.* had not become ready'),
  },
  {
    name: 'no-reconnect',
    title: 'a node never connects to its database again',
    nodes: 1,
    hasDatabase: true,
    seconds: 20,
    faults: [fault({ kill: 'db', heal_after: '2s' })],
    reason: ALL_FAIL,
  },
  {
    name: 'crash',
    title: 'a node crashes soon after a pause, and at every later start',
    nodes: 1,
    seconds: 22,
    faults: [fault({ pause: 'node:0', heal_after: '3s' })],
    reason: ALL_FAIL,
    exit: /^node 0 .*exited with code 7 .* after the fault "fault"/,
  },
  {
    name: 'no-start',
    title: 'a killed node, which may exit, never starts again',
    nodes: 1,
    isWorkload: true,
    seconds: 12,
    faults: [KILL],
    terms: { judge: 'safety', may_exit: ['node'] },
    reason: /^node 0 .*stopped unexpectedly \(it exited with code 7\) and fails to restart/,
    unseenExit: /^node 0 did not become ready again/,
  },
  {
    name: 'dead-worker',
    title: 'a pause ends a worker, which only an alert shows',
    nodes: 1,
    seconds: 15,
    faults: [fault({ pause: 'node:0', heal_after: '3s' })],
    reason: /^WorkerDead: fired .* lowest value 0 of `store_workers`, limit 1, at node 0/,
  },
  {
    name: 'stale-alone',
    title: 'a node that is cut off answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ partition: 'node:2' })],
    reason: staleAnswers(3),
  },
  {
    name: 'stale-unheard',
    title: 'a node that hears the others, but is not heard, answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ partition: 'node:2', direction: 'out' })],
    reason: staleAnswers(3),
  },
  {
    name: 'stale-behind-bridge',
    title: 'the nodes on both sides of a bridge answer with stale values',
    nodes: 3,
    seconds: 15,
    faults: [
      fault({
        partition: [
          ['node:0', 'node:1'],
          ['node:1', 'node:2'],
        ],
      }),
    ],
    reason: staleAnswers(6),
  },
  {
    name: 'stale-after-loss',
    title: 'a node that has missed packets answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ packet_loss: 'node:2', probability: '40%' })],
    reason: staleAnswers(3),
    refusals: { elsewhere: /Gameday does not control this network/ },
  },
  {
    name: 'stale-after-stop',
    title: 'each node answers with stale values after a rolling restart',
    nodes: 2,
    seconds: 28,
    faults: [{ name: 'fault', at: '5s', restart: 'all', one_at_a_time: true }],
    reason: staleAnswers(6),
  },
  {
    name: 'lost-writes',
    title: 'a kill loses acknowledged writes',
    nodes: 1,
    isWorkload: true,
    seconds: 15,
    faults: [KILL],
    reason: THREE_LOST,
  },
  {
    name: 'unsafe-compaction',
    title: 'a kill during a compaction loses acknowledged writes',
    nodes: 1,
    isWorkload: true,
    seconds: 16,
    faults: [fault({ at: '1s', when: { log: 'compacting' }, kill: 'same', heal_after: '2s' })],
    reason: THREE_LOST,
    refusals: { elsewhere: /the logs stay where the nodes run/ },
  },
  {
    name: 'no-fsync',
    title: 'a power failure loses the writes that were not synced',
    nodes: 1,
    isWorkload: true,
    seconds: 15,
    faults: [fault({ power_failure: 'node:0', heal_after: '2s' })],
    reason: /^AcknowledgedWriteLost: .* before the fault "fault"/,
    refusals: {
      compose: /Docker owns the volumes/,
      kubernetes: /the Kubernetes cluster owns the disks/,
      elsewhere: /Gameday does not control the disks of these nodes/,
    },
  },
];
