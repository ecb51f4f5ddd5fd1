/** Finds the span in which a trace spent most of its time. */
import type { Waterfall } from '../model/traces.ts';

/** k6 measures whole milliseconds, so a node's span may seem to end after the request that waited for it. */
const TOLERANCE_MS = 2;

/** If a span within the slow one takes at least this share of its time, that span is reported instead. */
const EXPLAINED_SHARE = 0.8;

interface Node {
  readonly place: number;
  readonly span: Waterfall['spans'][number];
  readonly children: Node[];
}

export interface SlowSpan {
  /** The index of the span in the waterfall. */
  readonly place: number;
  /** The milliseconds in which the trace waited for it, and for none of its children. */
  readonly ownMs: number;
}

/**
 * Walks the critical path, backwards from the end of the trace: at each moment the trace waits for the span that ends
 * last. So a parent is not slow for its child's time, and neither is a follower that nobody waited for.
 */
export function findSlowSpan({ spans, from, to }: Waterfall): SlowSpan | undefined {
  const ownMs = spans.map(() => 0);
  /** The end of the node's work within the trace. Work may go on after its span, as after a response. */
  const endOf = ({ span, children }: Node): number =>
    Math.max(span.to, ...children.map(endOf).filter((end) => end <= to + TOLERANCE_MS));

  const walk = ({ place, span, children }: Node, until: number): void => {
    let cursor = until;
    const spend = (since: number) => {
      if (place >= 0) ownMs[place]! += Math.max(0, Math.min(cursor, span.to) - Math.max(since, span.from));
    };
    for (const child of children.toSorted((a, b) => endOf(b) - endOf(a))) {
      // A span that failed, for example by a timeout, was waiting for its children until it ended.
      const wasAwaited = endOf(child) <= cursor + TOLERANCE_MS || span.error !== undefined || place < 0;
      if (!wasAwaited || child.span.from >= cursor) continue;
      spend(endOf(child));
      walk(child, Math.min(cursor, endOf(child)));
      cursor = child.span.from;
    }
    spend(span.from);
  };

  walk({ place: -1, span: { name: '', source: '', depth: -1, from, to }, children: buildTree(spans) }, to);
  const most = Math.max(0, ...ownMs);
  return most === 0 ? undefined : narrowed(spans, { place: ownMs.indexOf(most), ownMs: most });
}

/**
 * Returns the span that explains the slow one, if there is one. A span may wait for one that is not its child, as a
 * commit waits for the fsync of another node.
 */
function narrowed(spans: Waterfall['spans'], slow: SlowSpan): SlowSpan {
  const waiting = spans[slow.place]!;
  const lengthOf = ({ from, to }: Waterfall['spans'][number]) => to - from;
  const causes = spans.filter(
    (span) =>
      span.from >= waiting.from - TOLERANCE_MS &&
      span.to <= waiting.to + TOLERANCE_MS &&
      lengthOf(span) >= EXPLAINED_SHARE * lengthOf(waiting) &&
      lengthOf(span) < slow.ownMs,
  );
  const [cause] = causes.sort((a, b) => lengthOf(a) - lengthOf(b));
  return cause === undefined ? slow : { place: spans.indexOf(cause), ownMs: lengthOf(cause) };
}

function buildTree(spans: Waterfall['spans']): Node[] {
  const roots: Node[] = [];
  const ancestors: Node[] = [];
  for (const [place, span] of spans.entries()) {
    while ((ancestors.at(-1)?.span.depth ?? -1) >= span.depth) ancestors.pop();
    const node = { place, span, children: [] };
    (ancestors.at(-1)?.children ?? roots).push(node);
    ancestors.push(node);
  }
  return roots;
}
