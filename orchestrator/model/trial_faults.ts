import { FAULT_KINDS } from './fault_kinds.ts';

/**
 * The kinds of fault that a trial can inject. `silence` strikes the monitoring, which a trial lacks, and `upgrade` needs
 * an earlier release.
 */
export const TRIAL_FAULTS = FAULT_KINDS.filter((kind) => kind !== 'silence' && kind !== 'upgrade');
