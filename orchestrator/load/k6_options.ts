import { join } from 'node:path';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { entryFor } from '../programs/k6/entry.ts';
import type { K6Options } from '../programs/k6/k6.ts';
import { addressing } from './addressing.ts';
import type { LoadContext } from './context.ts';
import { needsSamples, samplesFile } from './recorder.ts';

/**
 * Returns the options that all k6 processes of a run share.
 * @param variables override those of the manifest
 * @param segment set if the load has segments
 */
export function k6Options(
  context: LoadContext,
  variables: Readonly<Record<string, string>>,
  segment?: number,
): Omit<K6Options, 'summaryFile' | 'logFile'> {
  const { options, registry, tools } = context;
  const { home, manifest, scenario } = options.loaded;
  const script = scriptFile(home, scenario.load);
  const { environment, changes } = addressing(script, manifest, scenario.load, context);
  const { endsAtRecovery } = scenario.load;
  // The verdict judges the thresholds by their samples. In k6, `abortOnFail` would end the load during the fault.
  const thresholds = endsAtRecovery && { K6_NO_THRESHOLDS: 'true' };
  const isSampled = needsSamples(scenario.load, context.prometheusUrl !== undefined);
  return {
    binary: tools.get('k6')!.path,
    registry,
    hasOwnCore: scenario.load.hasOwnCore,
    script,
    entry: entryFor(script, options.root, home, { ...changes, segment: segment?.toString(), endsAtRecovery }),
    environment: { ...manifest.environment, ...environment, ...variables, ...thresholds },
    samplesFile: isSampled ? join(context.journal.directory.path, samplesFile(segment ?? 0)) : undefined,
    workingDirectory: home,
  };
}
