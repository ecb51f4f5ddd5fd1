/** Orders incidents by how bad they were. Pure. */
import { lengthOf } from '../spans.ts';
import type { Incident } from './incident.ts';

/** Sorts open incidents first, and then by length. An incident of slowness counts a third, since its requests were still served. */
export function worstFirst(incidents: readonly Incident[] = []): Incident[] {
  const harmOf = (incident: Incident) => lengthOf(incident) / (incident.symptoms[0] === 'slowness' ? 3 : 1);
  return incidents.toSorted((a, b) => Number(b.isOpen ?? 0) - Number(a.isOpen ?? 0) || harmOf(b) - harmOf(a));
}
