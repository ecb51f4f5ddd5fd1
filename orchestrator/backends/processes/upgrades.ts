/** The values of the parameters that one node is started with, which an upgrade changes, and the programs that go with them. */

import { readdirSync, readlinkSync, realpathSync } from 'node:fs';
import { delimiter, join, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterPlan, NodeCommand, ParameterValues } from '../../../api/system.ts';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { type Program, programFolders } from '../../../tools/programs/obtain.ts';
import type { LocalProcesses } from '../../members/member.ts';
import type { NodeUpgrades, RunningVersion } from '../../members/running_version.ts';
import { describeValues } from '../../model/parameters.ts';
import { hasSecret } from '../../model/secret.ts';
import { hasValues, type NodeVersion } from '../../model/upgrades.ts';
import { installationOf } from '../../programs/process/installation.ts';
import { findProgram } from '../../programs/process/mark.ts';
import type { NodeData } from './node_data.ts';

/** The part of the cluster's plan that differs between nodes during an upgrade. */
export type OwnValues = Pick<ClusterPlan, 'parameters' | 'programFolders'>;

export interface UpgradesOptions {
  readonly processes: LocalProcesses;
  readonly first: OwnValues;
  readonly versions: readonly NodeVersion[] | undefined;
  readonly data: NodeData;
  /** Asks the manifest for the commands of the node and its sidecars. */
  commandsWith(values: OwnValues): readonly NodeCommand[];
}

export class ProcessUpgrades implements NodeUpgrades {
  /** Whether it has left the previous release, if it started from that. */
  isCurrent = false;
  readonly #options: UpgradesOptions;
  #values: OwnValues;

  constructor(options: UpgradesOptions) {
    const { parameters, programFolders } = options.first;
    this.#options = options;
    this.#values = { parameters, programFolders };
  }

  get values(): OwnValues {
    return this.#values;
  }

  get parameters(): ParameterValues {
    return this.#values.parameters ?? {};
  }

  isAffectedBy(to: ParameterValues): boolean {
    const { commandsWith } = this.#options;
    const later = this.#with(to);
    const commands = commandsWith(this.#values);
    if (!isDeepStrictEqual(commands, commandsWith(later))) return true;
    return this.#programsInUse(commands).some(({ folder }) => !later.programFolders?.includes(folder));
  }

  async moveTo(to: ParameterValues | undefined): Promise<void> {
    this.isCurrent ||= to === undefined;
    if (to === undefined) return;
    const { commandsWith, data } = this.#options;
    const later = this.#with(to);
    if (!data.isBlank) rewriteFiles(data, commandsWith(this.#values), commandsWith(later));
    this.#values = later;
  }

  async running(): Promise<RunningVersion> {
    const commands = this.#options.commandsWith(this.#values);
    return {
      parameters: this.parameters,
      commands,
      namedFolders: this.#values.programFolders ?? [],
      programs: this.#programsInUse(commands),
    };
  }

  #with(to: ParameterValues): OwnValues {
    const parameters = { ...this.parameters, ...to };
    const version = this.#options.versions?.find((each) => hasValues(each.parameters, parameters));
    if (version === undefined) throw new Error(`no programs were installed for ${describeValues(parameters)}`);
    return { parameters, programFolders: programFolders(version.programs) };
  }

  /** Returns those of the run's own programs, of any version, that the node was started with or whose files its processes use. */
  #programsInUse(commands: readonly NodeCommand[]): Program[] {
    const { processes, versions = [] } = this.#options;
    const folders = this.#values.programFolders ?? [];
    // A script that executes something else is no longer among the processes' files.
    const called = commands.map(({ command }) => findProgram(command, folders.join(delimiter), sep) ?? '');
    const paths = [...called, ...processes.ids().flatMap(pathsOf)].join('\n');
    const isUsed = ({ folder }: Program) =>
      installationOf(folder)
        .flatMap((root) => [root, orUndefined(() => realpathSync(root)) ?? root])
        .some((root) => paths.includes(root + sep));
    const all = versions.flatMap(({ programs }) => programs).filter(({ source }) => source !== 'path');
    return [...new Map(all.map((program) => [`${program.name} ${program.folder}`, program])).values()].filter(isUsed);
  }
}

/**
 * Writes the `files` whose text an upgrade changes, and removes those that it drops. The others stay as they are, since a server may
 * keep its state in them, as a sentinel does.
 */
function rewriteFiles(data: NodeData, before: readonly NodeCommand[], after: readonly NodeCommand[]): void {
  const textsOf = (commands: readonly NodeCommand[]) =>
    new Map(commands.flatMap(({ files = {} }) => Object.entries(files)));
  const [earlier, later] = [textsOf(before), textsOf(after)];
  for (const name of earlier.keys()) if (!later.has(name)) data.removeFile(name);
  for (const command of after) {
    const changed = Object.entries(command.files ?? {}).filter(([name]) => later.get(name) !== earlier.get(name));
    data.writeFiles({ ...command, files: Object.fromEntries(changed) });
    if (changed.some(([, text]) => hasSecret(text))) data.markSecret();
  }
}

/** Returns texts with the paths that a process runs, has loaded or has open. Only Linux shows them. */
function pathsOf(pid: number): string[] {
  const own = (name: string) => join('/proc', String(pid), name);
  const descriptors = (orUndefined(() => readdirSync(own('fd'))) ?? []).map((name) => join('fd', name));
  const links = ['exe', ...descriptors].map((name) => orUndefined(() => readlinkSync(own(name))) ?? '');
  return [...links, textOrEmpty(own('cmdline')), textOrEmpty(own('maps'))];
}
