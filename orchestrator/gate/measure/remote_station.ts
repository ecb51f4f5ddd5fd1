/** A station in the one process that can reach the nodes, such as the runner's pod on Kubernetes. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import type { RunContext } from '../../context/run_context.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { Visit, Visitor } from '../../run/index.ts';
import type { Side } from '../record.ts';
import { Loader } from './loader.ts';
import { runStation, type Station } from './station.ts';
import { Summary } from './summary.ts';

interface StationOrder extends Pick<SystemManifest, 'environment'> {
  readonly side: Side;
  readonly readyTimeoutMs: number;
}

/** Returns the visit in which `use` gets a station that works in the other process. */
export function stationVisit(
  { journal }: RunContext,
  argument: StationOrder,
  use: (station: Station) => Promise<void>,
): Visit {
  return {
    module: import.meta.filename,
    argument,
    neighbours: journal.directory.id,
    use: (call) =>
      use({
        crash: call('crash'),
        ingredients: call('ingredients'),
        startsMs: call('startsMs'),
        warnings: call('warnings'),
        prepare: call('prepare'),
        tearDown: call('tearDown'),
        watch: call('watch'),
        read: call('read'),
        async load(...given) {
          const result = await call<Station['load']>('load')(...given);
          return { ...result, summary: new Summary(result.summary.raw) };
        },
      }),
  };
}

const visitor: Visitor<StationOrder> = (run, driver, { side, environment, readyTimeoutMs }, serve) => {
  const { options, journal } = run;
  const { directory } = journal;
  const scratch = mkdtempSync(join(tmpdir(), 'gate-'));
  const loaded = { ...options.loaded, manifest: { ...options.loaded.manifest, environment } };
  const loader = new Loader(loaded, { ...run, ...options, directory, scratch });
  const logs = join(directory.path, RUN_FILES.logs);
  return runStation(run, driver, { side, scratch, logs, loader, use: serve, clusterOptions: { readyTimeoutMs } });
};
export default visitor;
