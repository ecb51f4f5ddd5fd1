/**
 * Finds a limit in where the requests wait. The cause is what stops following the load, or begins to grow, in the step that failed.
 * What only shows that requests are slow, such as their own timer, is no cause. Pure.
 */
import { COLLAPSED } from '../../model/capacity.ts';
import { isLimitOf, isQueue } from '../differences/series.ts';
import { changeText } from '../differences/shifts.ts';
import { isRate, type Signal, valuesIn, valueText } from '../differences/signal.ts';
import { type Finder, percentText, type Scene, type Seen, seenIn, usageIn } from './scene.ts';

const words = (pattern: string) => new RegExp(`(?<![a-z])(${pattern})(?![a-z])`, 'i');
const IN_USE = words('active|in_?use|busy|used|acquired|checked_?out|borrowed|leased|running');
const OF_POOL = words('[a-z]*pools?|conn(ection)?s?|threads?|workers?|permits|slots|executor|sockets');
const WAITERS = words('waiters|awaiting|waiting|pending|queued');
const IN_FLIGHT = words('in_?flight|in_?progress|active');
const OF_LOCK = words('[a-z]*mutex|locks?|blocked');
const OF_WAIT = words('wait(ing)?|queued?|acquire|pool|checkout');
const OF_CALL = words(
  'client|upstream|downstream|outgoing|outbound|external|dependency|backend|db|database|sql|query|queries',
);

/** A figure has grown if it is this many times what it was, which was at half of the load or less. */
const GROWN = 4;
/** A timer explains the slow requests if it has gained this share of what they have. */
const EXPLAINS = 0.3;
const OF_REQUESTS_MAX = 4;
const WAITING_MIN = 5;
const REFUSED_MIN = 0.005;

const isLevel = (signal: Signal) => signal.source === 'metric' && !isRate(signal) && signal.unit === 'count';
const hasGrown = ({ before, after }: Seen, least: number) => after >= least && after > GROWN * before;

export const rateLimit: Finder = ({ step: { statuses = {}, failedShare } }) =>
  (statuses[429] ?? 0) >= REFUSED_MIN && statuses[429]! >= failedShare / 4
    ? {
        kind: 'rate limit',
        text: `a rate limit: ${percentText(statuses[429]!)} of the requests get 429 Too Many Requests`,
      }
    : undefined;

/** Requests in flight are the sum of all queues, so they say nothing about a member that takes the load. */
function queuesIn(scene: Scene): Seen[] {
  const isWaiting = ({ family = '', title }: Signal) =>
    isQueue(family) || (OF_POOL.test(family) && WAITERS.test(title.replace(family, '')));
  // A queue that is much longer than the number of requests under way holds work that nobody waits for.
  const { startedPerSecond, meanSeconds = Infinity } = scene.step;
  const most = OF_REQUESTS_MAX * startedPerSecond * meanSeconds + 10;
  return seenIn(scene, (signal) => isLevel(signal) && isWaiting(signal) && !signal.family!.startsWith('jvm_'))
    .filter((seen) => hasGrown(seen, 2) && seen.after <= most)
    .filter(({ signal, takesLoad }) => !takesLoad || !IN_FLIGHT.test(signal.family!));
}

/** By Little's law, the rate that is served times the usual time is the number of requests that are served at a time. */
const atOnceIn = ({ step, heldPerSecond, usualSeconds = Infinity }: Scene) =>
  Math.max(step.servedPerSecond, heldPerSecond) * usualSeconds;
/** The mean number of requests that wait. */
const waitingIn = ({ step: { startedPerSecond, meanSeconds = 0 }, usualSeconds = 0 }: Scene) =>
  startedPerSecond * (meanSeconds - usualSeconds);
/** Descriptors are counted more often than connections. */
const socketsIn = (scene: Scene) => [...usageIn(scene, 'open descriptors'), ...usageIn(scene, 'connections')];
const peakOf = ({ signal }: Seen, { late }: Scene) => Math.max(...valuesIn(signal, late));
const growthText = (seen: Seen, scene: Scene) =>
  `${seen.signal.title} grows to ${valueText(peakOf(seen, scene), 'count')}`;

/** A pool is full if what it has in use stays at one level, and that is its stated size, or others wait for it. */
function poolsIn(scene: Scene) {
  const levels = seenIn(scene, isLevel);
  const queues = queuesIn(scene);
  const isAlike = (one: Signal, other: Signal) =>
    one.owner === other.owner && one.family!.split('_')[0] === other.family!.split('_')[0];
  const pools = levels.flatMap((seen) => {
    const { signal, before } = seen;
    const [values, size] = [valuesIn(signal, scene.late), peakOf(seen, scene)];
    const stays = values.filter((value) => value === size).length >= Math.max(2, 0.6 * values.length);
    // A pool that is larger than what the requests need fills only with those that wait for something else.
    if (size > 2 * atOnceIn(scene) + 2) return [];
    if (!stays || size < 1 || before > 0.85 * size || !IN_USE.test(signal.title)) return [];
    const queue = queues.find((other) => other.signal !== signal && isAlike(other.signal, signal));
    const stated = levels.find(
      (other) =>
        isAlike(other.signal, signal) && isLimitOf(other.signal.family!, signal.family!) && other.after === size,
    );
    const isSure =
      stated !== undefined || queue !== undefined || (OF_POOL.test(signal.title) && size >= 2 && values.length >= 5);
    return isSure ? { ...seen, size, queue, stated } : [];
  });
  // Behind a small pool, a larger one fills with those that wait.
  return pools.sort((one, other) => one.size - other.size || Number(!one.queue) - Number(!other.queue));
}

function poolText({ signal, size, queue, stated }: ReturnType<typeof poolsIn>[number], scene: Scene): string {
  const stays = `${signal.title} stays at ${size}`;
  if (queue !== undefined) return `${stays}, and ${growthText(queue, scene)}`;
  return stated === undefined ? stays : `${stays}, the limit in ${stated.signal.family}`;
}

export const fullPool: Finder = (scene) => {
  const pool = poolsIn(scene).find(({ queue, stated }) => queue ?? stated);
  return pool && { kind: 'pool', member: pool.member, text: `${pool.member}: a full pool: ${poolText(pool, scene)}` };
};

/** Without its size or its queue, a level that stays may also follow from a steady load. */
export const levelPool: Finder = (scene) => {
  const [pool] = poolsIn(scene);
  return pool && { kind: 'pool', member: pool.member, text: `${pool.member}: a full pool: ${poolText(pool, scene)}` };
};

export const growingQueue: Finder = (scene) => {
  const [queue] = queuesIn(scene);
  return (
    queue && { kind: 'queue', member: queue.member, text: `${queue.member}: a queue: ${growthText(queue, scene)}` }
  );
};

/** Returns the timers that have gained a good part of the time that the requests have. */
function timersIn(scene: Scene): Seen[] {
  const { step, usualSeconds = 0 } = scene;
  const least = Math.max(0.02, EXPLAINS * ((step.meanSeconds ?? 0) - usualSeconds));
  const isTimer = ({ source, unit, family }: Signal) =>
    source === 'metric' && unit === 'seconds' && family!.endsWith('_sum');
  return seenIn(scene, isTimer).filter(({ before, after }) => after - before >= least && after > 1.5 * before);
}

const risesText = ({ signal, before, after }: Seen) =>
  `${signal.title} rises from ${valueText(before, signal.unit)} to ${valueText(after, signal.unit)}`;

/** The requests wait in a member that takes no load itself. */
export const slowDependency: Finder = (scene) => {
  const behind = <Each extends Seen>(all: readonly Each[]) => all.find(({ takesLoad }) => !takesLoad);
  const [pool, queue, timer] = [behind(poolsIn(scene)), behind(queuesIn(scene)), behind(timersIn(scene))];
  // A client's pool also opens more connections, but no more than are served at a time.
  const least = atOnceIn(scene) + Math.max(WAITING_MIN, EXPLAINS * waitingIn(scene));
  const callers = behind(socketsIn(scene).filter(({ before, after }) => after - before > least));
  const found: [Seen | undefined, () => string][] = [
    [pool?.queue ?? pool?.stated, () => poolText(pool!, scene)],
    // The queue of a worker may grow meanwhile, too.
    [fullPool(scene) ? undefined : queue, () => growthText(queue!, scene)],
    [timer, () => risesText(timer!)],
    [
      callers,
      () => `its ${callers!.signal.title} grow from ${Math.round(callers!.before)} to ${peakOf(callers!, scene)}`,
    ],
  ];
  const [seen, text] = found.find(([each]) => each !== undefined) ?? [];
  return seen && { kind: 'dependency', member: seen.member, text: `the requests wait for ${seen.member}: ${text!()}` };
};

export const contendedLock: Finder = (scene) => {
  // A counter of seconds rises by the number of those that wait.
  const isOfWaiters = ({ source, title, unit, family }: Signal) =>
    source === 'metric' && OF_LOCK.test(title) && (unit === 'count' || family!.endsWith('_seconds_total'));
  const waiters = seenIn(scene, isOfWaiters).find((seen) => hasGrown(seen, 2));
  const seen = waiters ?? timersIn(scene).find(({ signal }) => OF_LOCK.test(signal.family!));
  return seen && { kind: 'lock', member: seen.member, text: `${seen.member}: a lock: ${risesText(seen)}` };
};

/** The labels of a timer may name a route, so only its name counts. */
export const slowTimer: Finder = (scene) => {
  const timers = timersIn(scene);
  const wait = timers.find(({ signal }) => OF_WAIT.test(signal.family!.replace(/^[a-z]+_/, '')));
  if (wait) return { kind: 'queue', member: wait.member, text: `${wait.member}: requests wait: ${risesText(wait)}` };
  const call = timers.find(({ signal }) => OF_CALL.test(signal.family!));
  return call && { kind: 'dependency', text: `${call.member} waits for a dependency: ${risesText(call)}` };
};

/** Returns the alarming line that is new in the failed step. */
export const logLine: Finder = (scene) => {
  const isNews = ({ source, isError, isAccess }: Signal) => source === 'log' && isError === true && !isAccess;
  const line = seenIn(scene, isNews).find((seen) => hasGrown(seen, 0.5) && seen.before === 0);
  const text = line && changeText(line, '', scene.groups).replace(/^it/, () => line.member);
  return line && { kind: 'log', member: line.member, text: text! };
};

export const refusals: Finder = ({ step: { statuses = {}, failedShare, missed } }) => {
  const [status] = Object.entries(statuses).sort(([, one], [, other]) => other - one)[0] ?? [];
  if (status === undefined || failedShare < REFUSED_MIN || missed.includes('a growing queue')) return undefined;
  const what = status === '0' ? 'lose their connection' : `get ${status}`;
  return { kind: 'refusals', text: `${percentText(failedShare)} of the requests ${what}, and the run cannot tell why` };
};

/** A server whose workers each take one connection leaves the others in the kernel's queue. */
export const busyWorkers: Finder = (scene) => {
  const ofNodes = (title: string) => usageIn(scene, title).filter(({ takesLoad }) => takesLoad);
  const [descriptors, atOnce, waiting] = [ofNodes('open descriptors'), atOnceIn(scene), waitingIn(scene)];
  const gained = descriptors.reduce((sum, { before, after }) => sum + after - before, 0);
  const threads = ofNodes('threads').reduce((sum, { after }) => sum + after, 0);
  const isUnaccepted = descriptors.length > 0 && waiting > 2 * WAITING_MIN && gained < atOnce + EXPLAINS * waiting;
  const fits = threads >= 0.8 * atOnce && threads <= 2 * (atOnce + descriptors.length);
  const seen = isUnaccepted && fits ? concurrency(scene) : undefined;
  const member = descriptors.length === 1 ? descriptors[0]!.member : undefined;
  const text = `all workers of ${member ?? 'the service'} are busy: it serves ${atOnceText(scene)} at a time, and does not accept the connections of the others`;
  return seen && { kind: 'workers', member, text };
};

function atOnceText(scene: Scene): string {
  const atOnce = Math.round(atOnceIn(scene));
  return atOnce <= 1 ? 'one request' : `about ${atOnce} requests`;
}

export const concurrency: Finder = (scene) => {
  const { step, usualSeconds = 0, groups } = scene;
  const nodes = usageIn(scene, 'CPU time').filter(({ takesLoad }) => takesLoad);
  // A quicker request may just as well wait on its way.
  if (usualSeconds < 0.003 || !(step.meanSeconds! > 1.5 * usualSeconds)) return undefined;
  // A fixed number of workers would go on serving as many.
  if (step.servedPerSecond < COLLAPSED * scene.heldPerSecond) return undefined;
  const isAlone = nodes.length > 0 && groups.labels.length === nodes.length;
  const member = isAlone && nodes.length === 1 ? nodes[0]!.member : undefined;
  const serves = `${member ?? 'the service'} serves only ${atOnceText(scene)} at a time`;
  const what = atOnceIn(scene) < 1.5 ? 'a lock or a single worker' : 'a free worker, a pool or a lock';
  const where = isAlone ? '' : ', there or in a dependency';
  return { kind: 'concurrency', member, text: `${serves}, and the others wait for ${what}${where}` };
};
