/** Nodes as processes of this machine, started as the manifest's `start` says. */

import type { RunContext } from '../../context/run_context.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { ABILITIES } from '../../model/abilities.ts';
import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { hasFamily } from '../../model/fault_kinds.ts';
import { resourceOf } from '../../model/shortage.ts';
import { obtainCallWatcher } from '../../programs/call_watcher/availability.ts';
import type { Backend, ClusterDriver, Source } from '../../run/index.ts';
import { ProcessCluster } from './cluster.ts';
import { inNamespaces, isIsolated, obtainFilter } from './isolated.ts';
import { onLoopback } from './network/loopback.ts';
import { conflictOfNetworks, diskObstacle, isolationObstacle, limitObstacle } from './obstacles.ts';
import { Orphan } from './orphan.ts';
import { withOtlpPorts } from './otlp_ports.ts';
import { assertOwnMounts, ownDiskBytes, removeDisksOf } from './own_disks.ts';
import { earlierManifest } from './previous_release.ts';
import { callObstacle, needsCallWatcher } from './watched_calls.ts';

export const processes: Backend = {
  name: 'processes',
  description: "Starts the nodes as processes on this machine, with the manifest's `start`.",
  abilities: {
    ...each(ABILITIES, true),
    ...REAL_MEMBERS,
    ...each(['limits', 'commands', 'interception'], true),
    newAddresses: 'processes find each other by address, not by name: use `kill`, or the compose backend',
  },
  isDefaultFor: ({ manifest, scenario }) => manifest.start !== undefined && scenario?.simulator === undefined,
  refusal: conflictOfNetworks,
  obstacle: (loaded) =>
    isolationObstacle(loaded) ?? diskObstacle(loaded) ?? callObstacle(loaded) ?? limitObstacle(loaded),
  prepare: processSource,
  cleanUp: removeDisksOf,
  findKilledRun: async ({ directory, record }) => Orphan.find(directory.path, record),
};

/** The source of a run whose nodes are processes of this machine. */
async function processSource(loaded: LoadedScenario): Promise<Source> {
  const { liveSource } = await import('../../run/index.ts');
  const { manifest, scenario } = loaded;
  const diskBytes = ownDiskBytes(loaded);
  const hasOwnNetwork = isIsolated(loaded);
  const watchesCalls = needsCallWatcher(loaded);
  const obstacle = limitObstacle(loaded);
  if (obstacle !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', obstacle);
  const limited = [...new Set(scenario.faults.flatMap((fault) => resourceOf(fault) ?? []))];
  const driver: ClusterDriver = {
    tools: systemTools(manifest),
    async start(options, run) {
      if (diskBytes !== undefined) assertOwnMounts();
      const isWatched = watchesCalls || run.options.recordsCalls;
      const callWatcher = isWatched ? await watcherFor(run) : undefined;
      return ProcessCluster.start({ ...options, diskBytes, limited, callWatcher, earlier: await earlierManifest(run) });
    },
  };
  return {
    ...liveSource(
      hasOwnNetwork ? inNamespaces(driver) : withOtlpPorts(onLoopback(driver, hasFamily(scenario.faults, 'link'))),
    ),
    async obtain(options) {
      // A search asks for all its kinds at once, and its trials without `stall` may have namespaces.
      const faults = scenario.faults.filter(({ kind }) => kind !== 'stall');
      if (isIsolated({ manifest, scenario: { ...scenario, faults } })) await obtainFilter(loaded, options);
      if (watchesCalls) await obtainCallWatcher(options);
    },
    namespaces: [
      ...(hasOwnNetwork ? ['network' as const] : []),
      ...(diskBytes === undefined ? [] : ['mount' as const]),
    ],
  };
}

function watcherFor({ options: { signal, emit } }: RunContext): Promise<string> {
  return obtainCallWatcher({ signal, onProgress: (progress) => emit({ type: 'tool', progress }) });
}
