import { FAULT_KINDS, type FaultKind } from './fault_kinds.ts';

/**
 * The kinds of fault that a trial can inject. `silence` strikes the monitoring, which a trial lacks, and `upgrade` needs
 * an earlier release. `add` and `remove` change the size of the cluster, so they cannot recur.
 */
export const TRIAL_FAULTS: readonly FaultKind[] = FAULT_KINDS.filter(
  (kind) => !['silence', 'upgrade', 'add', 'remove'].includes(kind),
);
