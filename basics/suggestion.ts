/** Suggests the name that a user most likely meant. */
import { distance } from 'fastest-levenshtein';

/** Returns the candidate with the smallest edit distance, if it is near enough to be what was meant. */
export function nearest(word: string, candidates: Iterable<string>): string | undefined {
  let best: { name: string; edits: number } | undefined;
  for (const name of candidates) {
    const edits = distance(word.toLowerCase(), name.toLowerCase());
    if (best === undefined || edits < best.edits) best = { name, edits };
  }
  if (best === undefined) return undefined;
  return best.edits <= Math.max(2, Math.ceil(Math.max(word.length, best.name.length) / 2)) ? best.name : undefined;
}

/** Returns a suffix such as ` — did you mean "leader"?`, or an empty string if no candidate is near. */
export function suggestion(word: string, candidates: Iterable<string>): string {
  const name = nearest(word, candidates);
  return name === undefined ? '' : ` — did you mean "${name}"?`;
}
