/** What a history can prove at all: where no write was acknowledged none can be lost, and no read can be stale. */
import { type History, OK, READ, UNKNOWN } from './history.ts';

export interface Answered {
  /** Acknowledged, of those that were asked for. */
  readonly writes: Share;
  /** That saw a value, or that there is none. */
  readonly reads: Share;
}

interface Share {
  readonly asked: number;
  readonly answered: number;
}

/** @param except the process whose operations are no client's */
export function answered({ length, kinds, outcomes, processes }: History, except: number): Answered {
  const writes = { asked: 0, answered: 0 };
  const reads = { asked: 0, answered: 0 };
  for (let row = 0; row < length; row++) {
    if (processes[row] === except) continue;
    const isRead = kinds[row] === READ;
    const share = isRead ? reads : writes;
    share.asked += 1;
    if (isRead ? outcomes[row] !== UNKNOWN : outcomes[row] === OK) share.answered += 1;
  }
  return { writes, reads };
}
