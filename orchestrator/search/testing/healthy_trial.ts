import type { TrialResult } from '../../model/trial.ts';

/** What a healthy trial shows of a store that syncs its log often, and takes a snapshot now and then. */
export const HEALTHY: TrialResult = {
  objections: [],
  judged: ['durability'],
  undecided: {},
  operations: 1000,
  faults: {},
  directory: '',
  seconds: 12,
  timings: { startMs: [300], electionMs: [1000] },
  calls: [
    { call: 'fsync', file: 'log', count: 3000 },
    { call: 'rename', file: 'snapshot.tmp', count: 9 },
    { call: 'unlink', file: 'snapshot-*', count: 6 },
    { call: 'truncate', file: 'log', during: 'start', count: 12 },
  ],
  logPatterns: [{ regex: 'took a snapshot', count: 9, isUnderLoad: true }],
};
