/** Values of flags: read and checked, with messages that say the rule. */

import { InvalidArgumentError } from 'commander';
import { parseDuration } from '../../model/duration.ts';

/** `http://127.0.0.1:8080`, without a path. A bare `127.0.0.1:8080` is taken for the same. */
export function nodeUrl(text: string): string {
  const written = /^[a-z]+:\/\//i.test(text) ? text : `http://${text}`;
  if (!URL.canParse(written) || !/:\d+\/?$/.test(written)) throw new InvalidArgumentError(notUrl(text));
  const url = new URL(written);
  const bare = url.protocol === 'http:' && url.pathname === '/' && url.search === '' && url.username === '';
  if (!bare || url.hostname === '') throw new InvalidArgumentError(notUrl(text));
  return url.origin;
}

function notUrl(text: string): string {
  return `"${text}" is not the URL of a node: expected http://HOST:PORT, such as http://127.0.0.1:8080.`;
}

/** `URL1,URL2,…`: at least one, none twice. */
export function nodeUrls(text: string): readonly string[] {
  const urls = text.split(',').map((part) => nodeUrl(part.trim()));
  const twice = urls.find((url, index) => urls.indexOf(url) !== index);
  if (twice !== undefined) throw new InvalidArgumentError(`${twice} is given twice.`);
  return urls;
}

/** `HOST:PORT`; a bare port means this machine, as in `--peers`. */
export function nodeAddress(text: string): string {
  return new URL(nodeUrl(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text)).host;
}

/** A bare number means seconds: `2`, `0.5`, `1m30s`. */
export function secondsFrom(min: number, max: number): (text: string) => number {
  return (text) => {
    const seconds = lengthIn(1000, text);
    if (seconds === undefined || seconds < min || seconds > max)
      throw new InvalidArgumentError(`Expected ${min} to ${max} seconds, such as 5 or 1m30s.`);
    return seconds;
  };
}

/** A bare number means milliseconds: `500`, `1.5s`. */
export function millisecondsFrom(min: number, max: number): (text: string) => number {
  return (text) => {
    const milliseconds = lengthIn(1, text);
    if (milliseconds === undefined || milliseconds < min || milliseconds > max)
      throw new InvalidArgumentError(`Expected ${min} to ${max} milliseconds, such as 500 or 1.5s.`);
    return milliseconds;
  };
}

/** In units of so many milliseconds, which is what a number without a unit has. */
function lengthIn(unitMs: number, text: string): number | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  const milliseconds = parseDuration(text);
  return milliseconds === undefined ? undefined : milliseconds / unitMs;
}
