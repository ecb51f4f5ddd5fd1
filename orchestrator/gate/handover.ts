/**
 * Nodes that need a network of their own are compared by a child of the command, which runs in a network namespace. Builds need
 * the machine's network, so the parent makes them, and hands them over in a file.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mask } from '../../basics/secrets/mask.ts';
import type { ToolName } from '../../tools/catalogue.ts';
import { obtain } from '../../tools/obtain.ts';
import { Systems } from '../inputs/manifest/systems.ts';
import { learnProjectFiles, type RunPlan, runInNamespaces, runRegistry, scenarioOfChild } from '../run/index.ts';
import type { Comparison, GateContext, GateHost } from './context.ts';
import type { GateOptions } from './options.ts';
import type { SystemResult } from './record.ts';
import { loadScenario } from './scenarios.ts';

const FILE_VARIABLE = 'GAMEDAY_GATE_HANDOVER';

interface Handover {
  readonly folders: Pick<GateContext, 'directory' | 'scratch' | 'checkouts'>;
  readonly tools: readonly ToolName[];
  readonly manifests: { readonly base: string | undefined; readonly head: string };
  readonly sides: Omit<Comparison, 'loaded' | 'built'>;
}

/** Runs `work` here, or in a child if one of the plans needs namespaces. */
export function inOwnNetwork(
  plans: readonly RunPlan[],
  { loaded: _, built, ...sides }: Comparison,
  context: GateContext,
  work: () => Promise<SystemResult>,
): Promise<SystemResult> {
  const isolated = plans.find(({ source }) => source.namespaces?.length);
  if (isolated === undefined) return work();
  const { directory, scratch, checkouts } = context;
  const handover: Handover = {
    folders: { directory, scratch, checkouts },
    tools: [...context.tools.keys()],
    manifests: { base: built.base?.manifestFile, head: built.head.manifestFile! },
    sides,
  };
  const file = join(scratch, 'handover.json');
  writeFileSync(file, JSON.stringify(handover), { mode: 0o600 });
  const childEnvironment = { ...context.childEnvironment, [FILE_VARIABLE]: file };
  return runInNamespaces({ ...context, childEnvironment }, isolated, async () => mask(await work()));
}

/** Returns what the parent has handed over, or undefined if this process is no such child. */
export async function takeOver(options: GateOptions, host: GateHost): Promise<[Comparison, GateContext] | undefined> {
  const scenarioFile = scenarioOfChild();
  if (scenarioFile === undefined) return undefined;
  const { folders, tools, manifests, sides } = JSON.parse(
    readFileSync(process.env[FILE_VARIABLE]!, 'utf8'),
  ) as Handover;
  const loaded = await loadScenario(scenarioFile, host);
  learnProjectFiles(loaded, host.systems.manifestFile);
  const open = (file: string) => Systems.file(file, host.workingDirectory);
  const built = {
    base: manifests.base === undefined ? undefined : await open(manifests.base),
    head: await open(manifests.head),
  };
  host.signals.watch(folders.directory.path);
  return [
    { loaded, built, ...sides },
    { ...host, ...folders, options, tools: await obtain(tools, {}), registry: runRegistry(folders.directory) },
  ];
}
