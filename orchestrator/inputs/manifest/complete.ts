/** Completes a user's manifest with its defaults. All other code sees only the complete `SystemManifest`. */

import type { ClusterPlan, Command, NodePlace, PortPlan, System, SystemManifest } from '../../../api/system.ts';
import { isDrill, ScenarioCatalogue } from '../scenario/catalogue.ts';
import { missingHooks } from '../scenario/fault_support.ts';
import { scenarioFolder } from '../scenario/folders.ts';
import { completeCommand, completeCommands } from './command.ts';

/** The most processes that a manifest may ask for. */
export const COUNT_MAX = 99;
const COUNT_DEFAULT = 3;
/** With `nodes: N`, a scenario may have up to 3 × N nodes, or this many if that is more. */
const RANGE_END_MIN = 9;
/** The documented ports of `up` are 18100, 18200 …, where no common server listens by default. */
const FIRST_PORT = 18_100;
const PORT_STEP = COUNT_MAX + 1;
const USUAL_FAULTS = ['kill', 'pause', 'restart'] as const;

/** @param system a manifest that `schema.ts` has accepted @param home an absolute path */
export function completeManifest(system: System, home: string): SystemManifest {
  const { user, start, setUp, sidecars, connect, rejoin, backing, programs, ...rest } = system;
  return {
    ...rest,
    ...wrapFunctions(system),
    title: system.title ?? system.name,
    nodes: completeCount(system),
    ports: (system.ports ?? ['http']).map(completePort),
    ...(system.faults === undefined && !isLongForm(system) && { faults: usualFaults(system) }),
    defaultScenario: system.defaultScenario ?? defaultScenarioIn(home, scenarioFolder(system.files)),
    files: { ...system.files, rules: system.files?.rules ?? [] },
  };
}

/** Wraps the manifest's functions, so that they get a plan with parameters and return complete commands. */
function wrapFunctions(system: System): Partial<SystemManifest> {
  const { user, start, setUp, sidecars, connect, rejoin, backing, programs } = system;
  const planOf = (plan: ClusterPlan) => ({
    ...plan,
    nodes: plan.nodes as readonly [NodePlace, ...NodePlace[]],
    parameters: { ...system.parameters, ...plan.parameters },
  });
  const originOf = (field: string, { dataDirectory }: NodePlace) => ({ field, dataDirectory, user });
  const commandOf =
    <Rest extends unknown[]>(
      field: string,
      make: (node: NodePlace, plan: ReturnType<typeof planOf>, ...rest: Rest) => Command,
    ) =>
    (node: NodePlace, plan: ClusterPlan, ...rest: Rest) =>
      completeCommand(make(node, planOf(plan), ...rest), originOf(field, node));
  const named = Object.entries(sidecars ?? {}).map(([name, make]) => [name, commandOf(`sidecars.${name}`, make)]);
  return {
    ...(start && { start: commandOf('start', start.bind(system)) }),
    ...(setUp && {
      setUp: (node, plan) => completeCommands(setUp.call(system, node, planOf(plan)), originOf('setUp', node)),
    }),
    ...(sidecars && { sidecars: Object.fromEntries(named) }),
    ...(connect && { connect: (node, plan) => connect.call(system, node, planOf(plan)) }),
    ...(rejoin && { rejoin: commandOf('rejoin', rejoin.bind(system)) }),
    ...(backing && { backing: { ...backing, start: commandOf('backing.start', backing.start.bind(backing)) } }),
    ...(programs && { programs: typeof programs === 'function' ? programs : () => programs }),
  };
}

function completeCount({ nodes, compose, elsewhere }: System): SystemManifest['nodes'] {
  if (typeof nodes === 'object') return nodes;
  const count = nodes ?? compose?.services.length ?? elsewhere?.targets.length ?? COUNT_DEFAULT;
  if (compose !== undefined) return { default: count, min: count, max: count };
  const rangeEnd = Math.min(COUNT_MAX, Math.max(RANGE_END_MIN, 3 * count));
  return { default: count, min: 1, max: Math.max(count, rangeEnd) };
}

function completePort(port: string | PortPlan, place: number): PortPlan {
  return typeof port === 'string' ? { name: port, first: FIRST_PORT + place * PORT_STEP } : port;
}

/** Whether the manifest relies on no default. It then takes only the faults that it lists. */
function isLongForm({ title, nodes, ports, defaultScenario, files }: System): boolean {
  const hasNumbers = typeof nodes === 'object' && ports?.every((port) => typeof port === 'object') === true;
  return hasNumbers && title !== undefined && defaultScenario !== undefined && files?.rules !== undefined;
}

/** Returns those of `USUAL_FAULTS` that Gameday can inject into the system's nodes. */
function usualFaults({ start, compose, elsewhere, paths, connect }: System): SystemManifest['faults'] {
  if (start !== undefined || compose !== undefined) return USUAL_FAULTS;
  const showsPause = (paths?.ready ?? paths?.health ?? connect) !== undefined;
  return USUAL_FAULTS.filter((kind) => missingHooks(kind, elsewhere)?.length === 0 && (kind !== 'pause' || showsPause));
}

/** Chooses the default scenario. In a home without scenarios it returns a path, so that the error names the file to write. */
function defaultScenarioIn(home: string, folder: string): string {
  const catalogue = new ScenarioCatalogue(home, { folder });
  const all = catalogue.list();
  const chosen = all.find(({ name }) => name === 'smoke') ?? all.find((entry) => !isDrill(entry)) ?? all[0];
  return chosen === undefined ? `${folder}/smoke.yaml` : (catalogue.nameOf(chosen.file) ?? chosen.file);
}
