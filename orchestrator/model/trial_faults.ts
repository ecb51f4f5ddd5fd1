import { FAULT_KINDS, type FaultKind } from './fault_kinds.ts';

/** The kinds of fault that a trial can inject. `silence` strikes the monitoring, which a trial lacks. */
export const TRIAL_FAULTS: readonly FaultKind[] = FAULT_KINDS.filter((kind) => kind !== 'silence');
