/** The regression gate: compares the performance of two versions of a system. */
export { FIGURES, type Figure, type FigureKind, ROUTE_LATENCY } from './figures.ts';
export { runGate } from './gate.ts';
export type { GateOptions } from './options.ts';
export type {
  GateRecord,
  Side,
  Trial,
  Trials,
} from './record.ts';
export { countedFindings } from './regression/findings.ts';
export { isCoarse, limitText, type Measure, measuresOf } from './regression/measures.ts';
// The benchmarks apply the gate's statistics to measurements of their own.
export { decideOutcome } from './regression/outcome.ts';
export { measureRounds, suspects } from './regression/sequence.ts';
export { estimateFromLogRatios } from './regression/statistics.ts';
