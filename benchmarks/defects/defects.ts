/** The defects. The README has the report that each comes from. */

export interface Defect {
  readonly name: string;
  /** The command of the api. Without it, the sound `node/api.mjs` runs. */
  readonly api?: string;
  readonly worker?: string;
  readonly hasWorkerMetrics?: true;
  readonly store: 'redis' | 'postgres' | 'nats';
  /** How the sound api hands an order to the worker. */
  readonly queue?: 'table' | 'channel' | 'list' | 'stream' | 'subject';
  /** The script of a team that checks more than the answers. */
  readonly script?: 'load' | 'audited';
  /** The fault of the store that brings the defect out. A leak has none, and gets a soak. */
  readonly fault?: 'kill' | 'pause' | 'failover';
  /** What the terminal has to say. It is written before the first run, and not fitted to any output. */
  readonly cause: RegExp;
}

export const node = (name: string) => `node /app/node/${name}.mjs`;
const python = (name: string) => `python3 /app/python/${name}.py`;
const go = (name: string) => `/app/go/bin/${name}`;
const java = (name: string) => `java -XX:+UseSerialGC -cp /app/java/classes:/app/java/jars/* ${name}`;

/** Matches the member's name and, soon after it, the figure or the line of its log. */
const says = (member: string, what: string) => new RegExp(`\\b${member}\\b.{0,160}(${what})`, 'i');
const RISES = '(grow|grew|ris(e|ing)|rose|leak)';
const grows = (member: string, figure: string) => says(member, `(${figure}).{0,40}${RISES}|${RISES}.{0,40}(${figure})`);

export const DEFECTS: readonly Defect[] = [
  {
    name: 'unreleased-client',
    api: node('unreleased_client'),
    store: 'postgres',
    fault: 'pause',
    cause: says('api', 'timeout exceeded when trying to connect'),
  },
  {
    name: 'dead-subscriber',
    worker: python('dead_subscriber'),
    store: 'redis',
    queue: 'channel',
    fault: 'kill',
    cause: says('worker', 'confirmation sent|Exception in thread|ConnectionError'),
  },
  {
    name: 'lost-group',
    worker: go('lost_group'),
    hasWorkerMetrics: true,
    store: 'redis',
    queue: 'stream',
    fault: 'kill',
    cause: says('worker', 'NOGROUP|orders_packed'),
  },
  {
    name: 'endless-read',
    worker: java('EndlessRead'),
    store: 'postgres',
    queue: 'table',
    fault: 'failover',
    cause: says('worker', '(traffic|bytes|sen[dt]).{0,60}postgres'),
  },
  { name: 'kept-listener', api: node('kept_listener'), store: 'redis', cause: grows('api', 'memory') },
  {
    name: 'kept-threads',
    worker: java('KeptThreads'),
    store: 'redis',
    queue: 'list',
    cause: grows('worker', 'threads'),
  },
  {
    name: 'second-handler',
    worker: node('second_handler'),
    store: 'redis',
    queue: 'channel',
    script: 'audited',
    fault: 'kill',
    cause: /orders_charged_twice|\bworker\b.{0,160}card charged/,
  },
  {
    name: 'broken-connection',
    worker: java('BrokenConnection'),
    store: 'redis',
    queue: 'list',
    fault: 'pause',
    cause: says('worker', 'label printed|cannot print labels'),
  },
  {
    name: 'last-reconnect',
    worker: go('last_reconnect'),
    store: 'nats',
    queue: 'subject',
    fault: 'kill',
    cause: says('worker', '(traffic|bytes|sen[dt]|connection).{0,60}nats'),
  },
  {
    name: 'silent-listen',
    worker: python('silent_listen'),
    hasWorkerMetrics: true,
    store: 'postgres',
    queue: 'table',
    fault: 'failover',
    cause: says('worker', 'orders_shipped|(traffic|bytes|sen[dt]).{0,60}postgres'),
  },
  { name: 'path-label', api: python('path_label'), store: 'redis', cause: grows('api', 'series') },
  {
    name: 'open-rows',
    worker: go('open_rows'),
    store: 'postgres',
    queue: 'table',
    cause: grows('worker', 'connections|descriptors|open files|sockets'),
  },
];
