/** The kinds of rows that an audit can have. */

/** Packets are delayed in both directions, so a round trip takes half a second longer. */
const DELAY = '250ms';

export interface RowSpec {
  /** What it makes of the service, after "is" or "was". */
  readonly state: string;
  /** What it is tried on. A row of the `system` has no service in its name. */
  readonly on: 'dependency' | 'tested' | 'system';
  /** Set if a row of the dependencies is also tried on the tested service. */
  readonly isAlsoOnTested?: true;
  /** The kind of its fault, with the target and the parameters. Absent if the row has only a load. */
  readonly fault?: (target: string) => Readonly<Record<string, unknown>>;
  /** Set if its fault takes as long as it takes, so that a run with a longer one would show no more. */
  readonly hasOwnLength?: true;
  /** Set if Kubernetes replaces the replicas, which may take minutes. No other place has such a row. */
  readonly isSupervised?: true;
  /** Set if it needs members that no row has used, and leaves none that another could use. */
  readonly needsNewCopy?: true;
  /** Set if calls get no answer, or no whole one. Requests that wait under other faults may only stand in a queue. */
  readonly leavesUnanswered?: true;
  /** Set if it fails so often that a new copy costs less than the repetition on one. It may leave its copy to the next row. */
  readonly oftenFails?: true;
  /** Set if the fault itself makes the service slow, so that a busy machine can turn it into a failure. It is never made longer. */
  readonly isOverload?: true;
  /** Set if it measures the machine, and so has to have it to itself. */
  readonly runsAlone?: true;
  /** About how long its load lasts, if not as long as that of an ordinary fault. */
  readonly loadMs?: number;
}

/** The last one reaches beyond the timeouts of k6 and of most proxies, which are 60 s. */
export const FAULT_LENGTHS_MS = [8000, 30_000, 90_000] as const;

/** Memory that grows is told from a warm-up only after two minutes. */
export const GROWTH_MS = 150_000;

const HTTP = { on: 'dependency', needsNewCopy: true } as const;
const SUPERVISED = { on: 'tested', hasOwnLength: true, isSupervised: true } as const;
const LOAD = { on: 'system', hasOwnLength: true, needsNewCopy: true } as const;

/**
 * The most telling come first. Of a dependency's rows that is `pause`: no client that uses a service can miss it, so it shows
 * whether the load does.
 */
const TABLE = {
  load: { ...LOAD, state: 'under its usual load' },
  pause: { on: 'dependency', state: 'paused', leavesUnanswered: true, fault: (pause) => ({ pause }) },
  kill: { on: 'dependency', state: 'down', fault: (kill) => ({ kill }), oftenFails: true },
  'http-429': {
    ...HTTP,
    state: 'answering 429',
    fault: (http) => ({ http, status: 429, headers: { 'Retry-After': 2 } }),
  },
  deploy: { on: 'tested', state: 'deployed', fault: (deploy) => ({ deploy }), hasOwnLength: true, needsNewCopy: true },
  rollout: { ...SUPERVISED, state: 'rolled out', fault: (rollout) => ({ rollout }) },
  evict: { ...SUPERVISED, state: 'evicted', fault: (evict) => ({ evict }) },
  slow: { on: 'dependency', state: 'slow', fault: (latency) => ({ latency, delay: DELAY }) },
  'http-hang': {
    ...HTTP,
    state: 'leaving calls unanswered',
    leavesUnanswered: true,
    fault: (http) => ({ http, as: 'hang' }),
  },
  'http-500': { ...HTTP, state: 'answering 500', fault: (http) => ({ http, status: 500 }) },
  spike: { on: 'system', state: 'under five times its load', fault: () => ({ spike: '5x' }), isOverload: true },
  restart: {
    on: 'tested',
    state: 'restarted',
    fault: (restart) => ({ restart, one_at_a_time: true }),
    hasOwnLength: true,
  },
  replica: { on: 'tested', state: 'missing a replica', fault: (kill) => ({ kill }) },
  growth: { ...LOAD, state: 'watched for leaks', loadMs: GROWTH_MS },
  failover: {
    on: 'dependency',
    state: 'moved',
    leavesUnanswered: true,
    fault: (failover) => ({ failover }),
    oftenFails: true,
  },
  'http-truncated': {
    ...HTTP,
    state: 'cutting its answers short',
    leavesUnanswered: true,
    fault: (http) => ({ http, as: 'truncated-body' }),
  },
  'disk-full': {
    on: 'dependency',
    isAlsoOnTested: true,
    state: 'out of disk space',
    fault: (target) => ({ disk_full: target }),
    needsNewCopy: true,
  },
  cpu: {
    on: 'tested',
    state: 'short of CPU',
    fault: (target) => ({ cpu_limit: target, cpus: '50%' }),
    isOverload: true,
  },
  capacity: { ...LOAD, state: 'loaded to its limit', runsAlone: true, loadMs: 135_000 },
} as const satisfies Record<string, RowSpec>;

export type RowKind = keyof typeof TABLE;
export const ROWS: Readonly<Record<RowKind, RowSpec>> = TABLE;
export const ROW_KINDS = Object.keys(TABLE) as readonly RowKind[];

export interface Experiment {
  readonly service: string;
  readonly fault: RowKind;
}

/** Returns the name for `--only`, of the row's file and of its findings, such as `redis-kill`. */
export function rowName({ service, fault }: Experiment): string {
  return ROWS[fault].on === 'system' ? fault : `${service.toLowerCase().replaceAll(/[^a-z\d]+/g, '-')}-${fault}`;
}

/** Returns a clause such as `redis is down`. */
export function rowTitle({ service, fault }: Experiment, verb: 'is' | 'was' = 'is'): string {
  return `${service} ${verb} ${ROWS[fault].state}`;
}
