/** Stands in for `@jest/globals` in `runner.ts`: it only collects the tests. */
export { expect } from 'expect';

export const collected: { readonly name: string; readonly body: () => unknown }[] = [];

export function test(name: string, body: () => unknown): void {
  collected.push({ name, body });
}

test.each = (rows: readonly unknown[]) => (name: string, body: (...values: unknown[]) => unknown) => {
  for (const row of rows) test(name, () => (Array.isArray(row) ? body(...row) : body(row)));
};

export function describe(_: string, body: () => void): void {
  body();
}
