/** Asks the standing clusters for the state of an alert. */
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { type KnownCluster, runbookVariables, type Variables } from '../../model/runbook_variables.ts';
import { type ActiveAlert, PromApi } from '../../programs/prometheus/api.ts';
import { systemsSeen } from '../cli/cluster_choice.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note } from '../cli/context.ts';
import { type ChosenSystem, oneSystem } from '../cli/system_choice.ts';

export interface ClusterState {
  readonly system: string;
  readonly state: 'firing' | 'pending' | 'silent' | 'unknown';
  /** Why the state is unknown. */
  readonly reason?: string;
  /** An entry for each set of labels that fires or is pending. */
  readonly alerts: readonly (Pick<ActiveAlert, 'labels' | 'state' | 'activeAt'> & { readonly variables: Variables })[];
  /** The variables of runbooks that do not depend on the labels. */
  readonly variables: Variables;
}

/** The timeout is short, because a user is waiting for the output. */
const ANSWER_MS = 3000;

/** Returns the systems that have a running cluster; with `--system`, only that one. */
export async function runningSystems(command: Context, word: string | undefined): Promise<ChosenSystem[]> {
  const running: ChosenSystem[] = [];
  for (const each of word === undefined ? systemsSeen(command) : [word]) {
    const chosen = await oneSystem(command, each).catch((error) => note(command, `${each}: ${messageOf(error)}`));
    if (chosen && standingClusters(chosen.context).running(chosen.name).length > 0) running.push(chosen);
  }
  return running;
}

export async function clusterState(chosen: ChosenSystem, alert: string): Promise<ClusterState> {
  const { context, name: system } = chosen;
  const cluster = knownCluster(chosen);
  const common = { system, alerts: [], variables: runbookVariables(cluster, {}) };
  const unknown = (reason: string): ClusterState => ({ ...common, state: 'unknown', reason });
  const observers = standingClusters(context).read(system)?.observers;
  const url = observers?.find(({ name }) => name === 'prometheus')?.url;
  if (url === undefined)
    return unknown(`no Prometheus monitors it; start it with \`${commandFor(context, 'up', system, '--observe')}\``);
  const api = new PromApi(url, { timeoutMs: ANSWER_MS });
  try {
    const rules = (await api.rules()).filter(({ type, name }) => type === 'alerting' && name === alert);
    if (rules.length === 0) return unknown('its Prometheus does not have this rule');
    const unhealthy = rules.find(({ health }) => health !== 'ok');
    if (unhealthy !== undefined) return unknown(unhealthy.lastError || 'the rule has not been evaluated yet');
    const alerts = (await api.alerts())
      .filter(({ labels }) => labels.alertname === alert)
      .map(({ labels, state, activeAt }) => ({
        labels,
        state,
        activeAt,
        variables: runbookVariables(cluster, labels),
      }));
    const state = alerts.find((each) => each.state === 'firing')?.state ?? alerts[0]?.state ?? 'silent';
    return { ...common, state, alerts };
  } catch (error) {
    return unknown(messageOf(error));
  } finally {
    await api.close();
  }
}

function knownCluster({ context, name }: ChosenSystem): KnownCluster {
  const clusters = standingClusters(context);
  const folder = join(clusters.baseOf(name), 'up', name);
  const processes = clusters.running(name);
  const { nodes = [], backing } = clusters.read(name) ?? {};
  return {
    home: context.systems.home,
    servers: backing?.map(({ url }) => url),
    nodes: nodes.map((node) => ({
      ...node,
      pid: processes.find((process) => process.name === `node ${node.index}`)?.pid,
      log: join(folder, 'logs', `node_${node.index}.log`),
      data: join(folder, 'nodes', `node_${node.index}`),
    })),
  };
}

/**
 * Returns a text such as `firing in the cluster kv (node 1), active since … UTC`. As in Prometheus, an alert is active
 * from the moment at which it becomes pending.
 */
export function stateText({ system, state, reason, alerts }: ClusterState): string {
  const start = `${state} in the cluster ${system}`;
  if (reason !== undefined) return `${start}: ${reason}`;
  const shown = alerts.filter((alert) => alert.state === state);
  if (shown.length === 0) return start;
  const nodes = [...new Set(shown.flatMap(({ variables }) => variables.NODE ?? []))].sort();
  const which = nodes.length === 0 ? '' : ` (${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')})`;
  const since = new Date(Math.min(...shown.map(({ activeAt }) => Date.parse(activeAt)))).toISOString();
  return `${start}${which}, active since ${since.slice(0, 19).replace('T', ' ')} UTC`;
}
