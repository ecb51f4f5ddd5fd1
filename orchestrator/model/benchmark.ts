/** The interface between `gameday bench` and the benchmarks in `benchmarks/`. A benchmark measures; it gives no verdict. */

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
}

/** Options from the command line. Only a benchmark with `selectable` takes them. */
export interface BenchSettings {
  /** The names of the metrics to measure. If absent, all are measured. */
  readonly only?: readonly string[];
  /** The number of pairs of measurements. A comparison reports their median. */
  readonly pairs?: number;
  /** The duration of one measurement under load. */
  readonly seconds?: number;
  /** How many seeds are simulated. */
  readonly seeds?: number;
  /** If set, the benchmark writes CPU profiles into this directory and measures nothing. */
  readonly profile?: string;
  /** The absolute path of another checkout of Gameday. It and this one are measured in turns. */
  readonly against?: string;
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
  /** The metrics that `only` can name; a benchmark without them takes no settings. */
  readonly selectable?: readonly string[];
  /** Whether the benchmark accepts the setting `against`. */
  readonly takesCheckout?: boolean;
  run(context: BenchContext): Promise<BenchResult>;
}

/** Loaders of the benchmarks by name, as `benchmarks/index.ts` exports them. */
export type BenchRegistry = Readonly<Record<string, () => Promise<Bench>>>;
