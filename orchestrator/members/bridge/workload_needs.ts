/** Finds the methods that a connection lacks for a scenario's workload. */
import { listText } from '../../../basics/list_text.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import {
  choicesOf,
  isOffered,
  kindNamed,
  kindsOffered,
  type Mix,
  ownMix,
  WORKLOADS,
  type Workload,
  workloadNamed,
} from '../../../loadtests/workloads/list.ts';
import type { LoadPlan } from '../../model/scenario.ts';

type Load = Pick<LoadPlan, 'workload' | 'mix' | 'readShare'>;

/** Returns a sentence for each thing that is missing. `calls` are the connection's methods. */
export function lacksOfLoad(load: Load, calls: readonly string[]): string[] {
  const workload = workloadNamed(load.workload);
  if (workload === undefined) return [];
  const own = load.mix === undefined ? methodsOfLoad(load, calls) : workload.needs;
  const missing = own.filter((method) => !calls.includes(method)).map((method) => `\`${method}\``);
  if (missing.length === 0)
    return Object.keys(used(load.mix)).flatMap((name) => lackOfKind(workload, name, calls) ?? []);
  const others = WORKLOADS.filter((each) => isOffered(each, calls)).map(({ name }) => name);
  const instead = others.length === 0 ? '' : `, or use the workload ${others.join(' or ')}`;
  const lack = `the workload ${workload.name} needs ${listText(missing)}, which the connection does not have`;
  return [`${lack}: add ${missing.length === 1 ? 'it' : 'them'} in the manifest's \`connect\`${instead}`];
}

/** Returns the methods that the load calls, if every name of its mix stands for one. */
export function methodsOfLoad({ workload: name, mix, readShare }: Load, calls: readonly string[]): string[] {
  const workload = workloadNamed(name);
  if (workload === undefined) return [];
  const chosen = choicesOf(workload, mix ?? ownMix(workload, readShare), calls).map(({ method }) => method);
  return [...new Set([...workload.needs, ...chosen])];
}

function used(mix: Mix = {}): Mix {
  return Object.fromEntries(Object.entries(mix).filter(([, weight]) => weight > 0));
}

function lackOfKind(workload: Workload, name: string, calls: readonly string[]): string | undefined {
  const method = kindNamed(workload, name, calls)?.method;
  if (method !== undefined && calls.includes(method)) return undefined;
  if (method !== undefined)
    return `\`mix\` names ${name}, but the connection has no \`${method}\`: add it in the manifest's \`connect\``;
  const offered = kindsOffered(workload, calls);
  return `\`mix\` names "${name}", but with this connection the workload ${workload.name} has ${listText(offered)}${suggestion(name, offered)}`;
}
