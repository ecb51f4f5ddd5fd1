import { join } from 'node:path';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { entryFor, type ScriptChanges } from '../programs/k6/entry.ts';
import { executorsOfParts } from '../programs/k6/executors.ts';
import type { K6Options } from '../programs/k6/k6.ts';
import { addressing } from './addressing.ts';
import type { LoadContext } from './context.ts';
import { needsSamples, samplesFile } from './recorder.ts';

/**
 * Returns the options that all k6 processes of a run share.
 * @param load what this process makes
 * @param variables override those of the manifest
 * @param own what only this process changes in the script
 */
export function k6Options(
  context: LoadContext,
  load: LoadPlan,
  variables: Readonly<Record<string, string>>,
  own: ScriptChanges,
): Omit<K6Options, 'summaryFile' | 'logFile'> {
  const { options, registry, tools } = context;
  const { home, manifest } = options.loaded;
  const script = scriptFile(home, load);
  const { environment, changes } = addressing(script, manifest, load, context);
  const { endsAtRecovery } = load;
  const segment = Number(own.segment ?? 0);
  const scenarios = load.own?.parts ? executorsOfParts(load, segment) : load.own?.scenarios;
  // The verdict judges the thresholds by their samples. In k6, `abortOnFail` would end the load during the fault.
  const thresholds = endsAtRecovery && { K6_NO_THRESHOLDS: 'true' };
  const isSampled = needsSamples(load, context.prometheusUrl !== undefined);
  return {
    binary: tools.get('k6')!.path,
    registry,
    hasOwnCore: load.hasOwnCore,
    script,
    entry: entryFor(script, options.root, home, {
      ...changes,
      scenarios,
      isAtRate: !!load.own?.parts,
      endsAtRecovery,
      ...own,
    }),
    environment: { ...manifest.environment, ...environment, ...variables, ...thresholds },
    samplesFile: isSampled ? join(context.journal.directory.path, samplesFile(segment)) : undefined,
    workingDirectory: home,
  };
}
