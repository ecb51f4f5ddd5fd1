/**
 * The part of a side that has to be beside its cluster: k6 and the meters. On Kubernetes it works in the runner's pod, so its
 * methods take and return only data.
 */

import type { RunContext } from '../../context/run_context.ts';
import { openFence } from '../../load/fence/fence.ts';
import { openConnections, routeWorkload } from '../../load/workload_start.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { mayExit } from '../../model/exits.ts';
import { type ClusterDriver, type Procedure, runExperiment } from '../../run/index.ts';
import { watchCounters, watchUsage } from '../costs/meter.ts';
import { FIRST_LOAD } from './calibration.ts';
import { watchStrain } from './generator.ts';
import type { LoadResult } from './load_result.ts';
import type { Loader, LoadRequest, Site } from './loader.ts';
import { closed, type Shape } from './shapes.ts';

const METERS = {
  usage: ({ cluster }: Site) => watchUsage(cluster),
  strain: ({ cluster }: Site) => watchStrain(cluster),
  counters: ({ cluster, run: { options } }: Site) =>
    watchCounters(cluster, options.loaded.manifest, options.signal, (message) =>
      options.emit({ type: 'warning', message }),
    ),
};

export type Meter = keyof typeof METERS;
export type Reading<M extends Meter> = Awaited<ReturnType<Awaited<ReturnType<(typeof METERS)[M]>>>>;
export type Station = ReturnType<typeof stationAt>;

interface Stay extends Pick<Site, 'side' | 'scratch' | 'logs'>, Omit<Procedure<void>, 'steps'> {
  readonly loader: Loader;
  /** The cluster is removed when this resolves. */
  use(station: Station, site: Site): Promise<void>;
}

/** Starts a cluster, and keeps it ready for loads. */
export function runStation(run: RunContext, driver: ClusterDriver, stay: Stay): Promise<void> {
  const { side, scratch, logs, loader, use, clusterOptions, ...procedure } = stay;
  const { scenario, manifest } = run.options.loaded;
  const crashes: string[] = [];
  const onUnexpectedExit: ClusterOptions['onUnexpectedExit'] = (member, { code, signal }, details) => {
    if (!mayExit(member, scenario, manifest))
      crashes.push(`${details?.name ?? member.name} crashed with ${signal ?? `exit code ${code}`}`);
  };
  return runExperiment(run, driver, {
    ...procedure,
    discards: true,
    clusterOptions: { ...clusterOptions, logDirectory: logs, onUnexpectedExit },
    async steps(experiment) {
      const { cluster } = experiment;
      const targets = cluster.nodes.map(({ bridgeUrl, url }) => bridgeUrl ?? url);
      await experiment.assertReadyForLoad();
      using fence = await openFence(run, cluster, targets);
      await routeWorkload({ ...run, targets });
      await openConnections({ ...run, targets });
      const site = { side, cluster, run, targets, fence, scratch, logs };
      await use(stationAt(site, loader, crashes), site);
    },
  });
}

/** A `segment` is the number of a load on its cluster. */
function stationAt(site: Site, loader: Loader, crashes: readonly string[]) {
  const { cluster, run } = site;
  const readers = new Map<Meter, () => Promise<unknown>>();
  return {
    /** Says which member has ended by itself. */
    crash: async () => crashes[0],
    ingredients: async () => cluster.ingredients?.(),
    /** For each member whose start was seen, the time until the cluster served. */
    startsMs: async () => cluster.all.flatMap(({ startMs }) => startMs ?? []),
    warnings: async () => loader.warnings(site),
    prepare: async (shape: Shape, segment: number) => void (await loader.prepare(shape, segment)),

    async load(shape: Shape, segment: number, request: LoadRequest): Promise<LoadResult> {
      const result = await loader.run(site, shape, segment, request);
      cluster.bridge?.assertWorking();
      const [why] = run.journal.record.inconclusive;
      if (why !== undefined) throw new Error(why);
      return result;
    },

    /** Calls the script's teardown(), if it has one. */
    async tearDown(segment: number): Promise<void> {
      if (!loader.hasTeardown(site)) return;
      const { samples } = await loader.run(site, closed(FIRST_LOAD), segment, { isSampled: true, isTeardown: true });
      const [failed] = samples!.failedOutside;
      if (failed !== undefined) throw new Error(`the check "${failed}" of teardown() failed`);
    },

    async watch(meter: Meter): Promise<void> {
      readers.set(meter, await METERS[meter](site));
    },
    /** Returns what the meter has counted since `watch`. */
    read: <M extends Meter>(meter: M) => readers.get(meter)!() as Promise<Reading<M>>,
  };
}
