/** Keeps `run.json` up to date: every change is on disk before the run goes on. */

import { availableParallelism, cpus, totalmem } from 'node:os';
import type { SystemManifest } from '../../api/system.ts';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { keepSecretDigests } from '../files/secret_digests.ts';
import { projectVersion } from '../inputs/project.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { groupsOf } from '../model/groups.ts';
import {
  type FaultRecord,
  initialFaultRecords,
  injectionName,
  type PhaseName,
  type RunRecord,
} from '../model/record.ts';
import { scrapeTimes } from '../model/scrape_times.ts';
import { type RunDirectory, writeRecord } from './directory.ts';

export class Journal {
  readonly directory: RunDirectory;
  readonly #isOfTrial: boolean;
  #record: RunRecord;

  /** @param isOfTrial a trial is neither watched nor resumed, so its record is written only when a phase begins */
  constructor(directory: RunDirectory, record: RunRecord, isOfTrial = false) {
    this.#isOfTrial = isOfTrial;
    this.directory = directory;
    this.#record = record;
    knownSecrets().keepReadable([directory.path, record.scenarioPath]);
    this.#write();
  }

  get record(): RunRecord {
    return this.#record;
  }

  update(change: Partial<RunRecord>): void {
    this.#record = { ...this.#record, ...change };
    if (!this.#isOfTrial || 'phases' in change) this.#write();
  }

  #write(): void {
    writeRecord(this.directory.path, this.#record);
    keepSecretDigests(this.directory.path);
  }

  /** For a count that changes too often to be written each time. The next `update` writes it. */
  updateLater(change: Partial<RunRecord>): void {
    this.#record = { ...this.#record, ...change };
  }

  /**
   * Replaces the record of one injection.
   * @returns the previous record
   */
  fault(outcome: FaultRecord): FaultRecord | undefined {
    const { faults } = this.#record;
    const before = faults.find((fault) => injectionName(fault) === injectionName(outcome));
    // A later step of a roll is new, and follows the earlier ones.
    const place = before ? faults.indexOf(before) : faults.findLastIndex(({ name }) => name === outcome.name) + 1;
    this.update({ faults: faults.toSpliced(place, before ? 1 : 0, outcome) });
    return before;
  }

  /** Ends the current phase and starts the next one at the same time. `done` starts no phase. */
  enter(name: PhaseName, now = Date.now()): void {
    const phases = this.#record.phases.map((phase) => (phase.to === undefined ? { ...phase, to: now } : phase));
    this.update({ phases: name === 'done' ? phases : [...phases, { name, from: now }] });
  }
}

export interface NewRecordOptions
  extends Pick<RunRecord, 'arguments' | 'manifestFile' | 'overview' | 'repeat' | 'seed'> {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly loaded: LoadedScenario;
  readonly backend: { readonly name: string };
}

export function newRecord(directory: RunDirectory, options: NewRecordOptions, startedAt = new Date()): RunRecord {
  const { root, loaded, manifestFile, backend, repeat, seed } = options;
  const { scenario } = loaded;
  return {
    version: 1,
    id: directory.id,
    scenario,
    scenarioPath: loaded.file,
    system: scenario.system,
    home: loaded.home,
    files: loaded.manifest.files,
    allow: loaded.manifest.allow,
    manifestFile,
    backend: backend.name,
    arguments: options.arguments,
    repeat,
    overview: options.overview,
    ...(loaded.manifest.metrics && { scrapeIntervalMs: scrapeTimes(loaded.manifest.metrics).intervalMs }),
    ...jobsOf(loaded.manifest),
    seed,
    gamedayVersion: projectVersion(root),
    tools: {},
    runtime: {
      node: process.version,
      platform: `${process.platform}-${process.arch}`,
      cpus: cpus().length,
      cores: availableParallelism(),
      memoryBytes: totalmem(),
    },
    startedAt: startedAt.getTime(),
    phases: [{ name: 'starting', from: startedAt.getTime() }],
    nodes: [],
    faults: scenario.faults.flatMap(initialFaultRecords),
    load: null,
    inconclusive: [],
  };
}

/** The jobs that scrape the system, if they are not just its name. That of the nodes comes first. */
function jobsOf(manifest: SystemManifest): Pick<RunRecord, 'jobs'> {
  const { name, metrics } = manifest;
  const ofGroups = groupsOf(manifest).flatMap((group) =>
    group.metrics === undefined ? [] : (group.metrics.job ?? (group.takesLoad ? [] : `${name}-${group.name}`)),
  );
  const jobs = [...new Set([metrics?.job ?? name, ...ofGroups])];
  return metrics?.job === undefined && jobs.length === 1 ? {} : { jobs };
}
