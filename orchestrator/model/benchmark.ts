/** The interface between `gameday bench` and the benchmarks in `benchmarks/`. */
import type { ExitCode } from './exit_code.ts';

/** One measured figure, with that of a comparable system if there is one. */
export interface Metric {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The system that the figure is compared with, measured in the same run; null when there is none. */
  readonly peer: string | null;
  readonly peer_value: number | null;
  /** `value / peer_value`. */
  readonly ratio: number | null;
}

/** The output of `gameday bench NAME --json`. */
export interface BenchResult {
  readonly bench: string;
  readonly metrics: readonly Metric[];
  /** Conditions of the measurement, such as the machine, or a part that was skipped and why. */
  readonly notes: readonly string[];
  /** Further results, as rows by the name of their table. */
  readonly tables?: Readonly<Record<string, readonly BenchRow[]>>;
}

export type BenchRow = Readonly<Record<string, string | number | null>>;

/** What a benchmark returns. */
export interface BenchOutcome extends BenchResult {
  /** What the terminal shows in place of the metrics. */
  readonly text?: string;
  /** 0 if absent: most benchmarks measure, and give no verdict. */
  readonly exitCode?: ExitCode;
}

/** Options from the command line. A benchmark with `selectable` takes `only`, `pairs`, `seconds`, `seeds` and `profile`. */
export interface BenchSettings {
  /** The names of the metrics to measure. If absent, all are measured. */
  readonly only?: readonly string[];
  /** The number of pairs of measurements. A comparison reports their median. */
  readonly pairs?: number;
  /** The duration of one measurement under load. */
  readonly seconds?: number;
  /** How many seeds are simulated, or searched. */
  readonly seeds?: number;
  /** If set, the benchmark writes CPU profiles into this directory and measures nothing. */
  readonly profile?: string;
  /** The absolute path of another checkout of Gameday. It and this one are measured in turns. */
  readonly against?: string;
  /** This and the following settings are those of `bench search`. */
  readonly half?: readonly string[];
  readonly bugs?: readonly string[];
  readonly contenders?: readonly string[];
  readonly minutes?: number;
  readonly jobs?: number;
  readonly mended?: boolean;
  readonly titles?: boolean;
  /** The absolute path of the file to which each result is appended. */
  readonly results?: string;
  /** If set, the results in that file are shown, and nothing is measured. */
  readonly report?: boolean;
}

export interface BenchContext {
  /** The project's root. */
  readonly root: string;
  /** A scratch directory, which is deleted after the run. */
  readonly directory: string;
  /** Marks child processes, so that `gameday down --all` finds the children of a benchmark that was killed. */
  readonly runId: string;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
  readonly settings: BenchSettings;
}

export interface Bench {
  readonly name: string;
  readonly summary: string;
  /** The metrics that `only` can name. */
  readonly selectable?: readonly string[];
  /** The settings that it takes, besides those that come with `selectable`. */
  readonly takes?: readonly (keyof BenchSettings)[];
  run(context: BenchContext): Promise<BenchOutcome>;
}

/** Loaders of the benchmarks by name, as `benchmarks/index.ts` exports them. */
export type BenchRegistry = Readonly<Record<string, () => Promise<Bench>>>;
