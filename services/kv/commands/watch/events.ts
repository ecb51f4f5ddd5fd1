/** Describes the changes between two polls of a cluster as events. */

import type { WatchText } from '../../../../api/watch.ts';
import { durationLiteral } from '../../../../orchestrator/index.ts';
import type { ClusterView, NodeView } from './poll.ts';

export class EventLog {
  #before: ClusterView | undefined;
  /** The name and term of the last known leader. */
  #leader: { readonly name: string; readonly term: number } | undefined;
  #leaderlessSince: number | undefined;
  readonly #silentSince = new Map<string, number>();

  /** Returns the events since the previous view, in order. */
  add(view: ClusterView): readonly WatchText[] {
    const before = this.#before;
    this.#before = view;
    return [
      ...view.nodes.flatMap((node) =>
        this.#nodeEvents(
          before?.nodes.find(({ url }) => url === node.url),
          node,
          view.at,
        ),
      ),
      ...this.#leaderEvents(view),
    ];
  }

  get leaderlessSince(): number | undefined {
    return this.#leaderlessSince;
  }

  #nodeEvents(before: NodeView | undefined, node: NodeView, at: number): WatchText[] {
    const name = nameOf(node);
    if (node.status === null) {
      if (this.#silentSince.has(node.url)) return [];
      this.#silentSince.set(node.url, at);
      const text = before?.status ? `${name} stopped answering` : `${name} does not answer`;
      return [{ severity: 'bad', text }];
    }
    const silentSince = this.#silentSince.get(node.url);
    this.#silentSince.delete(node.url);
    if (silentSince !== undefined)
      return [{ severity: 'good', text: `${name} answers again, after ${durationLiteral(seconds(at - silentSince))}` }];
    return [...restart(before, node), ...syncChange(before, node), ...divergence(before, node)];
  }

  #leaderEvents(view: ClusterView): WatchText[] {
    const { at, leader, term } = view;
    if (leader === null || term === null) {
      const known = this.#leaderlessSince !== undefined;
      this.#leaderlessSince ??= at;
      return known ? [] : [{ severity: 'bad', text: 'there is no leader: writes wait' }];
    }
    this.#leaderlessSince = undefined;
    const name = nameOf(view.nodes[leader]!);
    const before = this.#leader;
    this.#leader = { name, term };
    if (before?.name === name && before.term === term) return [];
    const from = before === undefined || before.name === name ? '' : ` (before: ${before.name})`;
    const what =
      before === undefined ? `${name} leads in term ${term}` : `${name} became leader in term ${term}${from}`;
    return [{ text: what }];
  }
}

function restart(before: NodeView | undefined, node: NodeView): WatchText[] {
  const uptime = node.status!.uptime_seconds;
  const younger = before?.status != null && uptime < before.status.uptime_seconds;
  return younger ? [{ text: `${nameOf(node)} was restarted` }] : [];
}

function syncChange(before: NodeView | undefined, node: NodeView): WatchText[] {
  const was = before?.follower?.status;
  const is = node.follower?.status;
  if (was === undefined || is === undefined || was === is) return [];
  const severity = is === 'healthy' ? 'good' : is === 'desynced' ? 'bad' : undefined;
  const words = {
    healthy: 'is in sync',
    lagging: 'lags',
    desynced: 'is out of sync',
    snapshotting: 'is receiving a snapshot',
  };
  return [{ severity, text: `${nameOf(node)} ${words[is]}, lag ${node.follower!.lag}` }];
}

function divergence(before: NodeView | undefined, node: NodeView): WatchText[] {
  if (node.agreement !== 'different' || before?.agreement === 'different') return [];
  return [{ severity: 'bad', text: `${nameOf(node)} HAS A DIFFERENT STATE than the other nodes` }];
}

export function nameOf({ node, address }: NodeView): string {
  return node === null ? address : `node ${node}`;
}

/** Rounds to whole seconds, at least one, since the nodes are polled about once a second. Returns milliseconds. */
function seconds(milliseconds: number): number {
  return Math.max(1000, Math.round(milliseconds / 1000) * 1000);
}
