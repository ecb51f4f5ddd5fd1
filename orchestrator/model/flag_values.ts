/** Parsers for the values of flags. Backends and commands share them. */

import { InvalidArgumentError } from 'commander';
import { parseDuration } from './duration.ts';

export function integerFrom(min: number, max = Number.MAX_SAFE_INTEGER): (text: string) => number {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number ${range}.`);
    }
    return value;
  };
}

/** Parses a duration above 0 into milliseconds. */
export function duration(text: string): number {
  const milliseconds = parseDuration(text) ?? 0;
  if (milliseconds === 0) throw new InvalidArgumentError('Expected a duration such as 10s or 1m30s.');
  return milliseconds;
}

export function share(text: string): number {
  const value = /\d%$/.test(text) ? Number(text.slice(0, -1)) / 100 : Number(text || Number.NaN);
  if (!(value >= 0 && value <= 1)) throw new InvalidArgumentError('Expected 0% to 100%, or a number from 0 to 1.');
  return value;
}

export function commaSeparated(text: string): readonly string[] {
  return text.split(',').map((part) => part.trim());
}
