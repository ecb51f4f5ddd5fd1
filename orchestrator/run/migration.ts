/** The one migration of `run.json`. It gives the record of any earlier release the fields that the readers rely on. */

import { type RunDirectory, readRecord } from '../context/directory.ts';
import type { RunRecord } from '../model/record.ts';
import { withTerms } from '../model/terms.ts';
import { withFindings } from '../verdict/index.ts';

/** The published figures of the counters and of the graph had this name. */
const FORMER_REFERENCE = /(?<=^services\/(?:counter|graph)\/)document\.json$/;

/**
 * Reads the record of a run, whichever release wrote it. The file is not changed.
 * @throws what `readRecord` throws
 */
export function readMigrated(directory: RunDirectory): RunRecord {
  const record = readRecord(directory);
  const { scenario, checkers } = record;
  return withFindings({
    ...record,
    // A scenario of version 1 has no `others`, which is all that sets it apart.
    scenario: withTerms({ ...scenario, version: 2 }),
    backend: record.backend ?? inferredBackend(record),
    files: migratedFiles(record),
    ...(checkers && { checkers: { ...checkers, model: checkers.model ?? 'register' } }),
  });
}

function inferredBackend({ observed, kubernetes, scenario, nodes }: RunRecord): string {
  if (observed !== undefined) return 'prometheus';
  if (kubernetes !== undefined) return 'kubernetes';
  if (scenario.simulator !== undefined) return 'simulator';
  return nodes.some(({ pid }) => pid === undefined) ? 'elsewhere' : 'processes';
}

/** A record without `files` is that of one of Gameday's own systems. */
function migratedFiles({ files, system, manifestFile }: RunRecord): RunRecord['files'] {
  if (files === undefined) return { rules: [], dashboards: [`grafana/dashboards/${system}.json`] };
  if (files.reference === undefined || manifestFile !== undefined) return files;
  return { ...files, reference: files.reference.replace(FORMER_REFERENCE, 'reference.json') };
}
