/** A search without processes: a function says what each trial finds, and the clock advances by the trial's length. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { System, SystemManifest } from '../../../api/system.ts';
import { Prng } from '../../../basics/prng.ts';
import { completeManifest } from '../../inputs/manifest/complete.ts';
import { withConnection } from '../../inputs/manifest/connected.ts';
import type { ConnectionMethods } from '../../model/bridge.ts';
import type { Objection, TrialResult } from '../../model/trial.ts';
import { Capabilities, type Restrictions } from '../capabilities.ts';
import type { SearchContext, TrialRunner } from '../context.ts';
import { type Design, shortestMs } from '../design.ts';
import { SearchFolder } from '../folder.ts';
import { type Budgets, search } from '../search.ts';

const OVERHEAD_MS = 2000;

export const METHODS: ConnectionMethods = {
  calls: ['write', 'read', 'readAll', 'compareAndSet', 'writes.batch', 'reads.scan'],
  role: true,
  state: false,
  operations: ['promote'],
};

export const LOST: Objection = { checker: 'durability', alert: 'AcknowledgedWriteLost', text: '3 writes are lost' };

/** A system with `connect` that is never started. */
export function fakeManifest(fields: Partial<System> = {}): SystemManifest {
  const system: System = {
    version: 1,
    name: 'fake',
    ports: ['client'],
    defaultScenario: 'smoke',
    start: () => ['false'],
    connect: () => Promise.reject(new Error('the fake system has no nodes')),
    ...fields,
  };
  return withConnection(completeManifest(system, import.meta.dirname), import.meta.filename);
}

/** Returns the capabilities as they are after the first trial. */
export function learntCapabilities(
  manifest = fakeManifest(),
  restrictions: Restrictions = {},
  methods = METHODS,
): Capabilities {
  const capabilities = new Capabilities(manifest, restrictions, []);
  const { sizes, parameters } = capabilities.space();
  const design = { nodes: sizes[0]!, parameters, load: { workload: 'set' }, durationMs: 1000, faults: [] };
  capabilities.learn(design, { ...cleanResult(design, ''), methods });
  return capabilities;
}

/** Node 0 leads, and node 1 takes over a second after it is struck. Each fault strikes. */
export function cleanResult(design: Design, directory = ''): TrialResult {
  const injections = design.faults.map(({ name, kind, target, atMs, lastsMs }) => ({
    ...{ name, kind, atMs, healedAtMs: atMs + lastsMs, hasStruck: true, writesBefore: 10 },
    nodes: target === 'all' ? [0, 1, 2] : [target === 'leader' ? 0 : 2],
  }));
  const elections = injections
    .filter(({ nodes }) => nodes[0] === 0)
    .map(({ atMs }) => ({ atMs: atMs + 1000, node: 1 }));
  return {
    objections: [],
    judged: ['durability'],
    undecided: {},
    operations: 1000,
    faults: Object.fromEntries(design.faults.map(({ kind }) => [kind, 2])),
    injections,
    roleChanges: [{ atMs: 0, node: 0 }, ...elections].map((change) => ({ ...change, role: 'leader' })),
    methods: METHODS,
    hasLeader: true,
    seconds: ((design.endsEarly ? shortestMs(design.faults) : design.durationMs) + OVERHEAD_MS) / 1000,
    directory,
  };
}

export interface FakeOptions extends Partial<Budgets>, Pick<SearchContext, 'shard' | 'earlier' | 'strategy'> {
  readonly seed?: number;
  readonly jobs?: number;
  readonly manifest?: SystemManifest;
  readonly restrictions?: Restrictions;
  readonly signal?: AbortSignal;
  /** Whether an ordinary run shows the finding. */
  readonly shows?: () => boolean;
  /** Holds a trial that is repeated alone while its checkers wait. It gets the trials so far, and can let time pass. */
  readonly whileChecking?: (designs: readonly Design[], pass: (ms: number) => void) => Promise<unknown>;
}

/** How a trial differs from one without an objection. @param number counts all trials, from 1 */
export type Behaviour = (design: Design, random: Prng, number: number) => Partial<TrialResult> | false;

/** @param parent the folder in which `runs/` and `search/` are made, in a new folder */
export async function fakeSearch(parent: string, behaviour: Behaviour, options: FakeOptions = {}) {
  const { seed = 1, searchMs = 300_000, shrinkMs = 600_000, signal = new AbortController().signal } = options;
  const { shard, earlier, strategy } = options;
  const base = mkdtempSync(join(parent, 'search-'));
  const designs: Design[] = [];
  let now = 0;
  const runner: TrialRunner = {
    hasRoom: (running) => running < (options.jobs ?? 1),
    now: () => now,
    ...(options.whileChecking && { nextLook: () => nextTurn() }),
    async trial(design, trialSeed, { onChecking } = {}) {
      const changes = behaviour(design, new Prng(trialSeed), designs.push(design));
      signal.throwIfAborted();
      const directory = join(base, 'runs', String(designs.length));
      mkdirSync(directory, { recursive: true });
      writeFileSync(join(directory, 'history'), '');
      const result = { ...cleanResult(design, directory), ...changes };
      now += 1000 * result.seconds;
      onChecking?.();
      if (onChecking) await options.whileChecking?.(designs, (ms) => (now += ms));
      return result;
    },
    report: async () => ((options.shows?.() ?? true) ? join(base, 'report.html') : undefined),
  };
  const context = {
    system: 'fake',
    subject: 'fake',
    seed,
    shard,
    earlier,
    strategy,
    runner,
    capabilities: new Capabilities(options.manifest ?? fakeManifest(), options.restrictions ?? {}, []),
    folder: new SearchFolder(join(base, 'search')),
    progress: { began() {}, ended() {}, found() {} },
  };
  const result = await search(context, { searchMs, shrinkMs, keepsGoing: options.keepsGoing }, signal);
  return { result, designs, base, elapsedMs: now };
}
