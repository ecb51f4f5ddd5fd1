/** Describes a key-value cluster for the screen of `watch`: its condition in one sentence, a row for each node, and what has changed. */
import type { WatchColumn, WatchText, WatchView } from '../../../../api/watch.ts';
import { listText } from '../../../../basics/list_text.ts';
import { durationLiteral } from '../../../../orchestrator/index.ts';
import { isUnheard } from '../sync_lines.ts';
import { type EventLog, nameOf } from './events.ts';
import type { ClusterView, NodeView } from './poll.ts';

/** The commands that the screen suggests for this cluster. */
export interface NextCommands {
  readonly verify: string;
  readonly resync: string;
}

/** The cluster's condition in one sentence, for the person on call. */
interface Condition {
  readonly severity: 'good' | 'warning' | 'bad';
  readonly text: string;
  /** The suggested action, if there is one. */
  readonly next?: string | ((commands: NextCommands) => string);
}

interface Column extends WatchColumn {
  cell(node: NodeView): WatchText;
}

const NONE: WatchText = { text: '–' };

/** Adds the poll to the log, and returns what the screen shows of it. */
export function describeCluster(view: ClusterView, log: EventLog, commands: NextCommands): WatchView {
  const events = log.add(view);
  // The most severe condition that applies is shown.
  const {
    severity,
    text,
    next = '',
  } = inconsistency(view) ?? leaderLoss(view, log) ?? degradation(view) ?? health(view);
  const up = view.nodes.filter(({ status }) => status !== null).length;
  const applied = Math.max(0, ...view.nodes.map(({ status }) => status?.applied_index ?? 0));
  const rate = view.nodes.reduce((sum, node) => sum + (node.operationsPerSecond ?? 0), 0);
  return {
    sections: [[{ severity, text }, { text: typeof next === 'function' ? next(commands) : next }]],
    columns: COLUMNS,
    nodes: view.nodes.map((node) => COLUMNS.map((column) => column.cell(node))),
    events,
    line: `${text}  (${up}/${view.nodes.length} up, applied ${applied}, ${Math.round(rate)} ops/s)`,
  };
}

function inconsistency({ nodes }: ClusterView): Condition | undefined {
  const odd = nodes.filter(({ agreement }) => agreement === 'different');
  if (odd.length === 0) return undefined;
  return {
    severity: 'bad',
    text: `INCONSISTENT: ${odd.map(nameOf).join(', ')} and the other nodes have different states`,
    next: ({ verify }) => `\`${verify}\` shows the hashes; back up the data before you do anything else`,
  };
}

/** There is no leader, or the leader has lost its majority and will notice within an election timeout. */
function leaderLoss(view: ClusterView, log: EventLog): Condition | undefined {
  const { nodes, leader, at } = view;
  const silent = nodes.filter(({ status }) => status === null);
  const majority = silent.length * 2 < nodes.length;
  if (leader !== null && majority) return undefined;
  if (silent.length === nodes.length)
    return { severity: 'bad', text: 'DOWN: no node answers', next: 'start them: they keep their data' };
  const what = leader === null ? `NO LEADER for ${age(at - (log.leaderlessSince ?? at))}` : 'NO MAJORITY';
  const text = `${what}: writes wait`;
  if (majority)
    return { severity: 'bad', text, next: 'an election takes about a second; if this persists, check the node logs' };
  return {
    severity: 'bad',
    text: `${text}; ${silence(silent)}`,
    next: 'a majority must be running: start a stopped node',
  };
}

function degradation(view: ClusterView): Condition | undefined {
  const { nodes } = view;
  const silent = nodes.filter(({ status }) => status === null);
  if (silent.length > 0) {
    return {
      severity: 'warning',
      text: `DEGRADED: ${silence(silent)}; ${nodes.length - silent.length} of ${nodes.length} serve, ${leadership(view)}`,
      next: 'requests still succeed; start the node, and it catches up by itself',
    };
  }
  const behind = nodes.filter(({ follower }) => follower !== null && follower.status !== 'healthy');
  if (behind.length === 0) return undefined;
  const who = behind.map((node) => `${nameOf(node)} is ${node.follower!.status}`).join(', ');
  return {
    severity: 'warning',
    text: `CATCHING UP: ${who}; ${leadership(view)}`,
    next: ({ resync }) => `if the lag does not shrink: \`${resync}\``,
  };
}

function health(view: ClusterView): Condition {
  return { severity: 'good', text: `HEALTHY: all ${view.nodes.length} nodes serve, ${leadership(view)}` };
}

function leadership({ nodes, leader, term }: ClusterView): string {
  return `${nameOf(nodes[leader!]!)} leads in term ${term}`;
}

function silence(silent: readonly NodeView[]): string {
  return `${listText(silent.map(nameOf))} ${silent.length === 1 ? 'does' : 'do'} not answer`;
}

/** Formats an age in whole seconds: `0s`, `12s`, `1m30s`. */
function age(milliseconds: number): string {
  return durationLiteral(Math.max(0, Math.floor(milliseconds / 1000)) * 1000).replace(/^0ms$/, '0s');
}

const COLUMNS: readonly Column[] = [
  { head: 'node', cell: ({ node, address }) => ({ text: node === null ? address : String(node) }) },
  { head: 'address', isOptional: true, cell: ({ address }) => ({ text: address }) },
  {
    head: 'role',
    cell({ status }) {
      if (status === null) return { text: 'no answer', severity: 'bad' };
      return { text: status.is_leader ? 'leader' : status.role };
    },
  },
  { head: 'term', align: 'right', cell: ({ status }) => number(status?.term) },
  { head: 'commit', align: 'right', cell: ({ status }) => number(status?.commit_index) },
  { head: 'applied', align: 'right', cell: ({ status }) => number(status?.applied_index) },
  {
    head: 'lag',
    align: 'right',
    cell({ follower }) {
      if (follower === null) return NONE;
      const severity = follower.status === 'healthy' ? undefined : 'warning';
      return { text: isUnheard(follower) ? '?' : String(follower.lag), severity };
    },
  },
  {
    head: 'heard',
    align: 'right',
    cell({ follower }) {
      if (follower?.last_contact_ms == null) return NONE;
      return { text: shortAge(follower.last_contact_ms), severity: follower.status === 'desynced' ? 'bad' : undefined };
    },
  },
  { head: 'entries', align: 'right', cell: ({ status }) => number(status?.entries) },
  {
    head: 'ops/s',
    align: 'right',
    cell: ({ operationsPerSecond: rate }) => (rate === null ? NONE : number(Math.round(rate))),
  },
  {
    head: 'state',
    cell({ agreement }) {
      if (agreement === 'equal') return { text: '✔ same', severity: 'good' };
      return agreement === 'different' ? { text: '✘ DIFFERS', severity: 'bad' } : NONE;
    },
  },
  { head: 'hash', isOptional: true, cell: ({ status }) => (status === null ? NONE : { text: status.state_hash }) },
];

function number(value: number | undefined): WatchText {
  return value === undefined ? NONE : { text: String(value) };
}

/** Formats an age in few characters: `0.1s`, `12s`, `3m`. */
function shortAge(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  if (seconds < 10) return `${seconds.toFixed(1)}s`;
  return seconds < 120 ? `${Math.round(seconds)}s` : `${Math.round(seconds / 60)}m`;
}
