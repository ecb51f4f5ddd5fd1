/** Joins names as in a sentence: `a`, `a and b`, `a, b and c`. */
export function listText(names: readonly string[]): string {
  return [names.slice(0, -1).join(', '), ...names.slice(-1)].filter(Boolean).join(' and ');
}

export function listNames(items: readonly { readonly name: string }[]): string {
  return listText(items.map(({ name }) => name));
}
