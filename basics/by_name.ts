/**
 * Copies a mapping whose keys a user has chosen into an object that inherits nothing. A name such as `constructor` is then
 * found only if it is there, and `__proto__` can be assigned like any other. A spread or JSON loses this again.
 */
export function byName<Value>(mapping?: Readonly<Record<string, Value>> | null): Record<string, Value> {
  return Object.assign(Object.create(null), mapping);
}
