/** The kinds of fault that a search can try. */
import { FAULT_KINDS } from '../model/fault_kinds.ts';

/** `silence` strikes no node, and `upgrade` needs an earlier release. */
export const SEARCHED_FAULTS = FAULT_KINDS.filter((kind) => kind !== 'silence' && kind !== 'upgrade');
