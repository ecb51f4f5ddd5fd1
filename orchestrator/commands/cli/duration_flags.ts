/** Parsers for flags whose value is a duration, with or without a unit. */

import { InvalidArgumentError } from 'commander';
import { parseDuration } from '../../model/duration.ts';

/** A bare number means seconds: `2`, `0.5`, `1m30s`. */
export function secondsFrom(min: number, max: number): (text: string) => number {
  return (text) => {
    const seconds = durationIn(1000, text);
    if (seconds === undefined || seconds < min || seconds > max)
      throw new InvalidArgumentError(`Expected ${min} to ${max} seconds, such as 5 or 1m30s.`);
    return seconds;
  };
}

/** A bare number means milliseconds: `500`, `1.5s`. */
export function millisecondsFrom(min: number, max: number): (text: string) => number {
  return (text) => {
    const milliseconds = durationIn(1, text);
    if (milliseconds === undefined || milliseconds < min || milliseconds > max)
      throw new InvalidArgumentError(`Expected ${min} to ${max} milliseconds, such as 500 or 1.5s.`);
    return milliseconds;
  };
}

/** Parses a duration into units of `unitMs` milliseconds. A bare number already has that unit. */
function durationIn(unitMs: number, text: string): number | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  const milliseconds = parseDuration(text);
  return milliseconds === undefined ? undefined : milliseconds / unitMs;
}
