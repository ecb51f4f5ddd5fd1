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
  /** All reasons why the run fails, with their figures. */
  readonly reasons: readonly RegExp[];
  /** What `check` says on the backends that cannot run the scenario. */
  readonly refusals?: Partial<Record<BackendName, RegExp>>;
}

const fault = (fields: object) => ({ name: 'fault', at: '5s', heal_after: '4s', ...fields });
const KILL = fault({ kill: 'node:0', heal_after: '2s' });
const staleAnswers = (count: number) => [new RegExp(`stale_answers.*\\b${count}\\b`)];
const THREE_LOST = [/3 of \d+ acknowledged writes/];
const FOREIGN_DISK = /disk/;

export const DEFECTS: readonly Defect[] = [
  {
    name: 'half-fail',
    title: 'half of the requests fail after a kill',
    nodes: 1,
    seconds: 20,
    faults: [KILL],
    reasons: [/(4[5-9]|5[0-5]) % of/],
  },
  {
    name: 'stale-lock',
    title: 'a lock file keeps a killed node from getting ready',
    nodes: 1,
    seconds: 20,
    faults: [KILL],
    reasons: [/had not got ready/],
  },
  {
    name: 'no-reconnect',
    title: 'a node never connects to its database again',
    nodes: 1,
    hasDatabase: true,
    seconds: 20,
    faults: [fault({ kill: 'db', heal_after: '2s' })],
    reasons: [/100 % of/],
  },
  {
    name: 'crash',
    title: 'a node crashes soon after a pause',
    nodes: 1,
    seconds: 18,
    faults: [fault({ pause: 'node:0', heal_after: '3s' })],
    reasons: [/code 7/],
  },
  {
    name: 'dead-worker',
    title: 'a pause ends a worker, which only an alert shows',
    nodes: 1,
    seconds: 15,
    faults: [fault({ pause: 'node:0', heal_after: '3s' })],
    reasons: [/WorkerDead/],
  },
  {
    name: 'stale-alone',
    title: 'a node that is cut off answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ partition: 'node:2' })],
    reasons: staleAnswers(3),
  },
  {
    name: 'stale-unheard',
    title: 'a node that hears the others, but is not heard, answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ partition: 'node:2', direction: 'out' })],
    reasons: staleAnswers(3),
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
    reasons: staleAnswers(6),
  },
  {
    name: 'stale-after-loss',
    title: 'a node that has missed packets answers with stale values',
    nodes: 3,
    seconds: 15,
    faults: [fault({ packet_loss: 'node:2', probability: '40%' })],
    reasons: staleAnswers(3),
    refusals: { elsewhere: /packet_loss/ },
  },
  {
    name: 'stale-after-stop',
    title: 'each node answers with stale values after a rolling restart',
    nodes: 2,
    seconds: 20,
    faults: [{ name: 'fault', at: '5s', restart: 'all', one_at_a_time: true }],
    reasons: staleAnswers(6),
  },
  {
    name: 'lost-writes',
    title: 'a kill loses acknowledged writes',
    nodes: 1,
    isWorkload: true,
    seconds: 15,
    faults: [KILL],
    reasons: THREE_LOST,
  },
  {
    name: 'unsafe-compaction',
    title: 'a kill during a compaction loses acknowledged writes',
    nodes: 1,
    isWorkload: true,
    seconds: 16,
    faults: [fault({ at: '1s', when: { log: 'compacting' }, kill: 'same', heal_after: '2s' })],
    reasons: THREE_LOST,
    refusals: { elsewhere: /log/ },
  },
  {
    name: 'no-fsync',
    title: 'a power failure loses the writes that were not synced',
    nodes: 1,
    isWorkload: true,
    seconds: 15,
    faults: [fault({ power_failure: 'node:0', heal_after: '2s' })],
    reasons: [/\d+ of \d+ acknowledged writes/],
    refusals: { compose: FOREIGN_DISK, kubernetes: FOREIGN_DISK, elsewhere: FOREIGN_DISK },
  },
];
