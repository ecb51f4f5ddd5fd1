/** Waits for the event of a fault with `when`. */
import { mask } from '../../../basics/secrets/mask.ts';
import type { Clock } from '../../context/clock.ts';
import { readableLine } from '../../inputs/logs/readable.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { ClusterEvent, ClusterWatch } from '../../members/watch/cluster_watch.ts';
import type { FaultEvent, SeenEvent } from '../../model/fault_events.ts';
import { LogFollower } from './log_follower.ts';

/** A look at a log that has not grown costs one system call. */
const LOG_POLL_MS = 2;
/** Hundreds of logs are looked at less often. */
const MS_PER_LOG = 0.2;
const QUOTED_MAX = 120;

export interface EventSource {
  /** The members whose events count. */
  readonly members: readonly ClusterNode[];
  readonly watch: ClusterWatch;
  readonly clock: Clock;
}

/** Resolves with the first such event from now on, or with undefined when `over` aborts. Rejects if a log cannot be searched. */
export function nextEvent(event: FaultEvent, source: EventSource, over: AbortSignal): Promise<SeenEvent | undefined> {
  return event.type === 'log' ? nextLine(new RegExp(event.pattern), source, over) : nextChange(event, source, over);
}

async function nextChange(event: ClusterEvent, { members, watch, clock }: EventSource, over: AbortSignal) {
  if (over.aborted) return undefined;
  const seen = Promise.withResolvers<SeenEvent | undefined>();
  using _ = watch.listen(event, ({ index: node }, text) => {
    if (members.some(({ index }) => index === node)) seen.resolve({ at: clock.now(), node, text });
  });
  over.addEventListener('abort', () => seen.resolve(undefined), { once: true });
  return await seen.promise;
}

async function nextLine(pattern: RegExp, { members, clock }: EventSource, over: AbortSignal) {
  const follower = new LogFollower(members);
  const pollMs = Math.max(LOG_POLL_MS, Math.ceil(members.length * MS_PER_LOG));
  while (!over.aborted) {
    await clock.until(clock.now() + pollMs);
    const found = follower.find(pattern);
    if (found === undefined) continue;
    const line = readableLine(mask(found.line, 'message'));
    const quoted = line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX)}…` : line;
    return { at: clock.now(), node: found.node.index, text: `${found.node.name} logged "${quoted}"` };
  }
  return undefined;
}
