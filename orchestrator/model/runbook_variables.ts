/** The shell variables by which a runbook names the nodes. A drill sets them, and `explain` prints them. */
import { shellWord } from './shell_word.ts';

export type Variables = Readonly<Record<string, string | readonly string[] | undefined>>;

/** What is known about a node. Only a process on this machine has a pid, a log and a data directory. */
export interface KnownNode {
  readonly index: number;
  readonly url: string;
  readonly ports: Readonly<Record<string, number>>;
  /** See `NodeRecord.target`. */
  readonly target?: Readonly<Record<string, string>>;
  readonly pid?: number;
  /** The paths of the log and of the data directory are absolute. */
  readonly log?: string;
  readonly data?: string;
}

export interface KnownCluster {
  readonly home: string;
  readonly nodes: readonly KnownNode[];
  /** The URLs of the servers that the nodes need. */
  readonly servers?: readonly string[];
  /** The directory of the run; a standing cluster has none. */
  readonly run?: string;
}

/**
 * Returns the variables for an alert with these labels. A value is undefined if it is not known for this cluster. The
 * variables of the alerting node are left out if the labels name no node.
 */
export function runbookVariables(cluster: KnownCluster, labels: Readonly<Record<string, string>>): Variables {
  const { nodes } = cluster;
  const node = alertingNode(nodes, labels);
  const logs = nodes.flatMap(({ log }) => log ?? []);
  const pids = nodes.flatMap(({ pid }) => pid?.toString() ?? []);
  const named = Object.entries(labels).filter(([name]) => /^\w+$/.test(name));
  return {
    ...(node && {
      NODE: String(node.index),
      NODE_URL: node.url,
      NODE_PID: node.pid?.toString(),
      NODE_LOG: node.log,
      NODE_DATA: node.data,
    }),
    NODE_URLS: nodes.map(({ url }) => url),
    NODE_PIDS: pids.length > 0 ? pids : undefined,
    NODE_LOGS: logs.length > 0 ? logs : undefined,
    SERVER_URLS: cluster.servers,
    RUN: cluster.run,
    SYSTEM_HOME: cluster.home,
    ...Object.fromEntries(named.map(([name, value]) => [`LABEL_${name}`, value])),
  };
}

function alertingNode(nodes: readonly KnownNode[], labels: Readonly<Record<string, string>>): KnownNode | undefined {
  const hasAddress = ({ url, ports, target }: KnownNode) => {
    if (target !== undefined) return target.instance === labels.instance;
    const { host, hostname } = new URL(url);
    return [host, ...Object.values(ports).map((port) => `${hostname}:${port}`)].includes(labels.instance ?? '');
  };
  return nodes.find(hasAddress) ?? nodes.find(({ index }) => String(index) === labels.node);
}

const USE = /\$(?:\{(\w+)\}|(\w+))/g;

/** Returns the variables that the text uses. */
export function usedIn(text: string, variables: Variables): Variables {
  const names = new Set([...text.matchAll(/\$\{?#?(\w+)/g)].map(([, name]) => name));
  return Object.fromEntries(Object.entries(variables).filter(([name]) => names.has(name)));
}

/** Replaces `$NAME` and `${NAME}` by the values of those variables that are not lists. */
export function expanded(text: string, variables: Variables): string {
  return text.replaceAll(USE, (use, braced?: string, bare?: string) => {
    const value = variables[braced ?? bare!];
    return typeof value === 'string' ? value : use;
  });
}

/**
 * Returns a line of bash or zsh for each variable that has a value. Values are quoted, so no label can become a
 * command.
 */
export function assignments(variables: Variables): string[] {
  return Object.entries(variables).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return `${name}=${typeof value === 'string' ? shellWord(value) : `(${value.map(shellWord).join(' ')})`}`;
  });
}
