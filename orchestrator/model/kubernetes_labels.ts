import { GamedayError } from './error.ts';

/** Parses the values of `--label key=value`, for the Kubernetes objects of an export. Throws USAGE. */
export function parseLabels(labels: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    labels.map((text) => {
      const [key = '', value] = text.split(/=(.*)/s);
      if (key === '' || value === undefined) throw new GamedayError('USAGE', `--label ${text}: expected key=value`);
      return [key, value];
    }),
  );
}
