/** Parsers for flags whose value is a duration, with or without a unit. */

import { InvalidArgumentError } from 'commander';
import { parseDuration } from '../../model/duration.ts';

/** A bare number means seconds: `2`, `0.5`, `1m30s`. */
export const secondsFrom = durationParser(1000, 'seconds, such as 5 or 1m30s');

/** A bare number means milliseconds: `500`, `1.5s`. */
export const millisecondsFrom = durationParser(1, 'milliseconds, such as 500 or 1.5s');

/** Parses a duration into units of `unitMs` milliseconds. A bare number already has that unit. */
function durationParser(unitMs: number, expected: string) {
  return (min: number, max: number) => (text: string) => {
    const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : (parseDuration(text) ?? Number.NaN) / unitMs;
    if (min <= value && value <= max) return value;
    throw new InvalidArgumentError(`Expected ${min} to ${max} ${expected}.`);
  };
}
