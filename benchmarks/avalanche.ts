/** `gameday bench avalanche`: the speed of real nodes, and seeds of the exact mode. */

import type { Bench, BenchContext } from '../orchestrator/model/benchmark.ts';
import { AGREEMENT_METRICS, measureAgreement } from './avalanche/agreement.ts';
import { ARCHIVE_METRICS, measureArchive } from './avalanche/in_process/archive.ts';
import { measurePeers, PEER_METRICS } from './avalanche/in_process/peers.ts';
import { measureSeeds, SEED_METRICS } from './avalanche/seeds.ts';
import { measureSpeed, SPEED_METRICS } from './avalanche/speed.ts';
import { TARGETS } from './avalanche/targets.ts';
import type { Findings } from './bench.ts';
import { verdictsOf } from './targets.ts';

const PARTS: readonly (readonly [readonly string[], (context: BenchContext) => Promise<Findings>])[] = [
  [AGREEMENT_METRICS, measureAgreement],
  [SPEED_METRICS, measureSpeed],
  [SEED_METRICS, measureSeeds],
  [PEER_METRICS, measurePeers],
  [ARCHIVE_METRICS, measureArchive],
];
/** Measured only with `--only`. */
const ON_REQUEST = [...AGREEMENT_METRICS, ...PEER_METRICS, ...ARCHIVE_METRICS];

export const avalanche: Bench = {
  name: 'avalanche',
  summary: 'latency, throughput and memory of 150 and 500 nodes; violated invariants',
  selectable: PARTS.flatMap(([names]) => names),
  async run(context) {
    const wants = (metric: string) => context.settings.only?.includes(metric) ?? !ON_REQUEST.includes(metric);
    const findings: Findings[] = [];
    for (const [names, measure] of PARTS) if (names.some(wants)) findings.push(await measure(context));
    const metrics = findings.flatMap((each) => each.metrics).filter(({ name }) => wants(name));
    return {
      bench: 'avalanche',
      metrics,
      notes: [...verdictsOf(metrics, TARGETS), ...findings.flatMap(({ notes }) => notes)],
    };
  },
};
