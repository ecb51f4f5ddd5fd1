/** Runs the rows of an audit, each as a scenario of its own, and keeps the run that counts for each. */

import { join, resolve } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { makeFolder } from '../files/data_directory.ts';
import { replaceFile } from '../files/replace_file.ts';
import { parseScenario, type ScenarioSource } from '../inputs/scenario/document.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { readYamlText } from '../inputs/scenario/yaml_text.ts';
import { defaultDeployment } from '../inputs/versions/previous.ts';
import { mayBeNeeded } from '../model/blocked.ts';
import type { Place } from '../model/capabilities.ts';
import type { WithContainers } from '../model/containers.ts';
import { hasCode } from '../model/error.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';
import { type Engine, type StoredRun, scenarioOfChild } from '../run/index.ts';
import { Budget } from './budget.ts';
import { type Choice, deriveRows, type LeftOut, type Project, type RowPlan } from './experiments.ts';
import { isLaneProcess, type Lane, LaneProcess, ownLane, ROW_VARIABLE, serveLane } from './lanes.ts';
import { lanesMax } from './room.ts';
import { FAULT_LENGTHS_MS, ROWS, rowName } from './row_kinds.ts';
import { isUnusable, RowRuns, type RowRunsOptions, type Variant } from './row_runs.ts';
import { type AuditRow, isSound, mayBeCrowded, readRow, unrunRow, whyPointless } from './rows.ts';
import { type Base, LOAD_MS_MAX, rowScenario } from './scenarios.ts';
import { schedule, type Turn } from './schedule.ts';

export interface AuditOptions extends Choice, Pick<RowRunsOptions, 'failFast'> {
  /** The scenario that has the load. */
  readonly base: LoadedScenario;
  readonly ci: boolean;
  readonly remoteWrite?: Endpoint | undefined;
  readonly minutes?: number | undefined;
  /** The most rows at a time. Without it, as many as the machine has room for. */
  readonly jobs?: number | undefined;
  /** Whether the row has a failure that the team has not accepted. */
  fails(result: RowResult): boolean;
  /** Called with each row when it is known. */
  onRow(result: RowResult): void;
  /** Called with each line that a row's own process prints. */
  onLine(line: string): void;
  /** Called with the names of the rows that run, whenever they change. */
  onRunning(names: readonly string[], done: number, all: number): void;
}

export interface RowResult {
  readonly row: AuditRow;
  /** Absent if the row was not run. */
  readonly run?: StoredRun | undefined;
}

export interface AuditOutcome {
  /** One for every row that was to run, also after an interruption. */
  readonly results: readonly RowResult[];
  readonly leftOut: readonly LeftOut[];
}

/** Throws USAGE if no row can run. */
export async function audit(engine: Engine, options: AuditOptions): Promise<AuditOutcome> {
  const { base } = options;
  const lane = ownLane(engine, options.remoteWrite);
  // These processes run what they are told, and end there.
  const ownRow = scenarioOfChild();
  if (ownRow !== undefined) await lane.conduct({ file: resolve(base.home, ownRow), place: process.env[ROW_VARIABLE]! });
  if (isLaneProcess()) await serveLane(engine, lane);
  const { backend: place } = await engine.plan({ ...base, scenario: { ...base.scenario, faults: [] } });
  const derive = (deployment: Project['deployment']) => deriveRows({ base, place, deployment }, options);
  // It takes checkouts to find the version to deploy from, so that is done only if a row needs it.
  const wanted = derive({ from: 'HEAD' });
  const { rows, leftOut } = wanted.rows.some(({ fault }) => fault === 'deploy')
    ? derive(await defaultDeployment(base.manifest, base.home, engine.signals.signal))
    : wanted;
  return new Audit(engine, options, { rows, leftOut, inTurn: whyInTurn(base.manifest, place) }, lane).run();
}

/** Says why rows cannot run side by side unless the user asks for it. */
function whyInTurn({ containers, allow = [] }: WithContainers, place: Place): string | undefined {
  if (containers === undefined) return 'only a Compose project has copies that surely share no port and no file';
  if (place.abilities.local !== true) return 'Gameday cannot see how much room the cluster has';
  return allow.length > 0 ? 'the hosts in `allow` would get the load of all copies' : undefined;
}

interface Plan {
  readonly rows: readonly RowPlan[];
  readonly leftOut: readonly LeftOut[];
  /** Why one row runs at a time, if it does. */
  readonly inTurn: string | undefined;
}

class Audit {
  readonly #engine: Engine;
  readonly #options: AuditOptions;
  readonly #base: Base;
  readonly #rows: readonly RowPlan[];
  readonly #leftOut: readonly LeftOut[];
  /** The rows that were planned, and then left out. */
  readonly #dropped = new Map<RowPlan, LeftOut>();
  readonly #results = new Map<RowPlan, RowResult>();
  readonly #running = new Set<RowPlan>();
  readonly #inTurn: string | undefined;
  readonly #lanesMax: number;
  readonly #ownLane: Lane;
  readonly #lanes: (Lane | undefined)[] = [];
  readonly #runs: (RowRuns | undefined)[] = [];
  readonly #budget: Budget<RowPlan>;
  #isStopped = false;

  constructor(engine: Engine, options: AuditOptions, { rows, leftOut, inTurn }: Plan, lane: Lane) {
    const { base, ci, faultFor = FAULT_LENGTHS_MS[0], jobs } = options;
    this.#engine = engine;
    this.#options = options;
    this.#rows = rows;
    this.#leftOut = leftOut;
    this.#inTurn = inTurn;
    this.#ownLane = lane;
    const [source] = parseScenario(readYamlText(resolve(base.home, base.file)), base.file).readings;
    const loadMs = base.scenario.load.durationMs;
    this.#base = { source: source as ScenarioSource, loadMs, ci };
    const wanted = jobs ?? (inTurn === undefined ? lanesMax() : 1);
    this.#lanesMax = engine.ownCommand === undefined ? 1 : Math.min(wanted, rows.length);
    const pace = { faultMs: faultFor, loadMs: Math.min(loadMs, LOAD_MS_MAX), lanes: this.#lanesMax };
    this.#budget = new Budget(rows, { ...options, ...pace, note: engine.note });
  }

  async run(): Promise<AuditOutcome> {
    this.#announce();
    const { signals, note } = this.#engine;
    const work = this.#runRows();
    const passOn = (signal: NodeJS.Signals) => {
      if (signal === 'SIGINT' && !signals.signal.aborted)
        note('Ctrl-C: ending the rows that run; press it again to quit at once');
      for (const lane of this.#lanes) (lane as LaneProcess | undefined)?.signal(signal);
    };
    await (this.#lanesMax > 1 ? signals.passOn(passOn, work) : work);
    const rows = this.#rows.filter((row) => !this.#isLeftOut(row));
    const unrun = ({ service, fault }: RowPlan) => ({ row: unrunRow({ service, fault }) });
    return {
      results: rows.map((row) => this.#results.get(row) ?? unrun(row)),
      leftOut: [...this.#leftOut, ...this.#dropped.values(), ...this.#outsideHosts()],
    };
  }

  /** The sealed copy has seen which hosts the service calls. Only one with a stand-in can be broken. */
  #outsideHosts(): LeftOut[] {
    const blocked = [...this.#results.values()].flatMap(({ run }) => run?.record.blocked ?? []);
    const hosts = new Set(
      blocked.flatMap((each) => (each.standIn === 'missing' && mayBeNeeded(each) ? each.host! : [])),
    );
    return [...hosts].map((name) => ({
      name,
      reason: `the copy cannot reach it; to break it, too, add \`standIns: { '${name}': { body: {} } }\` to the manifest`,
    }));
  }

  #announce(): void {
    const { note } = this.#engine;
    const { base, jobs } = this.#options;
    const broken = this.#rows.filter(({ fault }) => ROWS[fault].on === 'dependency').map(({ service }) => service);
    const services = broken.length === 0 ? '' : `, breaking ${listText([...new Set(broken)])}`;
    note(`auditing ${base.manifest.name}: ${counted(this.#rows.length, 'row')}${services}`);
    for (const [reason, same] of Map.groupBy(this.#leftOut, (each) => each.reason))
      note(`  skipping ${listText(same.map(({ name }) => name))}: ${reason}`);
    const inTurn = jobs === undefined && this.#rows.length > 1 && this.#inTurn;
    if (inTurn) note(`  one row at a time, since ${inTurn}; \`--jobs\` runs more`);
  }

  async #runRows(): Promise<void> {
    const { signal } = this.#engine.signals;
    try {
      await schedule(this.#rows, {
        lanes: this.#lanesMax,
        hasRoom: (running) => this.#budget.hasRoom(running),
        isOver: () => signal.aborted || this.#isStopped,
        isWanted: (row, isRepeated) => this.#isWanted(row, isRepeated),
        perform: (turn) => this.#perform(turn),
        clear: () => this.#removeStacks(),
      });
    } finally {
      this.#budget.close();
      await this.#removeStacks();
      await Promise.all(this.#lanes.map((lane) => lane?.close()));
    }
  }

  async #removeStacks(): Promise<void> {
    await Promise.all(this.#runs.splice(0).map((runs) => runs?.close()));
  }

  #isWanted(row: RowPlan, isRepeated: boolean): boolean {
    if (this.#isLeftOut(row)) return false;
    const repeated = isRepeated ? [] : this.#rows.filter((each) => this.#results.get(each)?.row.isUnconfirmed);
    const isFirst = this.#results.size + this.#running.size === 0;
    if (isFirst || ((isRepeated || this.#budget.rows.includes(row)) && this.#budget.fits(row, repeated))) return true;
    if (!isRepeated) this.#leaveOut([row], `it does not fit into ${counted(this.#options.minutes!, 'minute')}`);
    else this.#options.onRow(this.#results.get(row)!);
    return false;
  }

  #isLeftOut(row: RowPlan): boolean {
    return this.#dropped.has(row);
  }

  #leaveOut(rows: readonly RowPlan[], reason: string): void {
    for (const row of rows) this.#dropped.getOrInsert(row, { name: rowName(row), reason });
  }

  async #perform(turn: Turn<RowPlan>): Promise<'again' | undefined> {
    const { row: planned, isRepeated } = turn;
    const { signals, note } = this.#engine;
    const earlier = this.#results.get(planned);
    this.#setRunning(planned, true);
    const result = await this.#runRow(turn).finally(() => this.#setRunning(planned, false));
    if (result === undefined) return undefined;
    const { row, run } = result;
    const pointless = run && whyPointless(row, run.record);
    if (pointless !== undefined) {
      const isAlike = ({ service, fault }: RowPlan) => service === row.service && fault.startsWith('http');
      this.#leaveOut([planned, ...this.#rows.filter((each) => isAlike(planned) && isAlike(each))], pointless);
      return undefined;
    }
    if (run && turn.wasCrowded && mayBeCrowded(row, run.record)) {
      const doubt = `${row.service} ${row.fault}: it did not pass beside other rows, and was not repeated alone`;
      this.#results.set(planned, {
        run,
        row: { ...row, result: 'inconclusive', isUnconfirmed: true, findings: [doubt] },
      });
      if (!signals.signal.aborted) note(`${rowName(row)} did not pass beside other rows: it will be repeated alone`);
      return 'again';
    }
    const place = isRepeated
      ? { runBesideOthers: earlier!.row.run! }
      : turn.wasCrowded && { isBesideOthers: true as const };
    const counting = { run, row: { ...row, ...place } };
    this.#results.set(planned, counting);
    // A system that does not start, or does not serve its load, would do the same in every row.
    const isHopeless = planned === this.#rows[0] && run !== undefined && isUnusable(run.record);
    this.#isStopped ||= isHopeless || (this.#options.failFast === true && this.#options.fails(counting));
    if (!signals.signal.aborted) this.#options.onRow(counting);
    return undefined;
  }

  #setRunning(row: RowPlan, isRunning: boolean): void {
    if (isRunning) this.#running.add(row);
    else this.#running.delete(row);
    const wanted = this.#budget.rows.filter((each) => !this.#isLeftOut(each));
    const done = wanted.filter((each) => this.#results.has(each) && !this.#results.get(each)!.row.isUnconfirmed);
    this.#options.onRunning([...this.#running].map(rowName), done.length, wanted.length);
  }

  /** Resolves with undefined if the row is left out, or a signal came before it had a run. */
  async #runRow({ row: planned, lane }: Turn<RowPlan>): Promise<RowResult | undefined> {
    const { service, fault, faultMs = this.#budget.pace.faultMs } = planned;
    const ofService = [...this.#results.values()].filter(({ row }) => row.service === service && row.clients);
    const isUsed = ofService.some(({ row, run }) => row.clients!.isNoticed || isSound(run!.record));
    const startMs =
      ofService[0]?.run?.record.faults[0]?.firstStartMs ?? (fault === 'replica' ? this.#budget.pace.startMs : 0);
    const first = { attempt: { service, fault }, isUsed, startMs, faultMs };
    try {
      const { run, row, variant } = await this.#runsOf(lane).decide(first);
      // The file has to repeat the run that counts, which need not be the last.
      return { run, row: { ...row, scenario: this.#writeScenario(variant) } };
    } catch (error) {
      if (this.#engine.signals.signal.aborted) return undefined;
      // The machine may lack what a fault needs, such as root.
      if (!this.#options.isOfDependencies && planned !== this.#rows[0] && hasCode(error, 'USAGE', 'FAULT_UNAVAILABLE'))
        return void this.#leaveOut([planned], error.message);
      // A fault that one service cannot take, or a lane that was killed, must not cost the other results.
      const isOfRow = hasCode(error, 'SCENARIO_INVALID', 'USAGE', 'FAULT_UNAVAILABLE', 'ABORTED');
      if (planned === this.#rows[0] || !isOfRow) throw error;
      if (error.code === 'ABORTED') [this.#lanes[lane], this.#runs[lane]] = [undefined, undefined];
      return { row: unrunRow(first.attempt, [`${service} ${fault}: ${error.message}`]) };
    }
  }

  #runsOf(place: number): RowRuns {
    const { signals, note } = this.#engine;
    const job = `${place + 1}/${this.#lanesMax}`;
    this.#lanes[place] ??=
      this.#lanesMax > 1 ? new LaneProcess(this.#engine, job, this.#options.onLine) : this.#ownLane;
    this.#runs[place] ??= new RowRuns({
      ...this.#options,
      signal: signals.signal,
      note,
      hasTimeFor: (faultMs) =>
        this.#budget.fitsLonger(
          faultMs,
          this.#budget.rows.filter((row) => this.#isWaiting(row)),
        ),
      read: readRow,
      conduct: (variant, stack) => {
        const startedAt = stack?.isKept ? undefined : Date.now();
        const number = this.#rows.indexOf(this.#planOf(variant)) + 1;
        return this.#lanes[place]!.conduct({
          file: this.#writeScenario(variant),
          place: `${number} of ${this.#rows.length}`,
          stack,
          onLoad: () => this.#budget.noteLoad(startedAt && Date.now() - startedAt, this.#running.size),
        });
      },
    });
    return this.#runs[place];
  }

  #isWaiting(row: RowPlan): boolean {
    return !this.#results.has(row) && !this.#running.has(row) && !this.#isLeftOut(row);
  }

  #planOf({ attempt }: Variant): RowPlan {
    return this.#rows.find(({ service, fault }) => service === attempt.service && fault === attempt.fault)!;
  }

  #writeScenario(variant: Variant): string {
    const { data } = this.#engine.directories;
    const folder = join(data.base, this.#options.isOfDependencies ? 'dependencies' : 'audit');
    const file = join(folder, `${rowName(variant.attempt)}.yaml`);
    data.make();
    makeFolder(folder);
    replaceFile(file, rowScenario(this.#base, this.#planOf(variant), variant));
    return file;
  }
}
