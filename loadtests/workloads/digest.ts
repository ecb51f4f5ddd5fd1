/** Short names for data that stand in every line of the history, and in each sentence of a finding. */

/** FNV-1a, as seven letters and digits. */
export function digestOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return (hash >>> 0).toString(36).padStart(7, '0');
}
