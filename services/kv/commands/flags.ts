/** Flags that the commands of `bombarder` share, and parsers for addresses of nodes. */

import { type Command, InvalidArgumentError } from 'commander';
import { JSON_ONLY } from '../../../orchestrator/flags.ts';

export function withJson(command: Command): Command {
  return command.option('--json', JSON_ONLY, false);
}

export function withNodes(command: Command): Command {
  return command.option('--nodes <urls>', 'URLs of the nodes, comma-separated (default: this cluster)', nodeUrls);
}

/** Parses a node's URL without a path, such as `http://127.0.0.1:8080`. The scheme may be left out. */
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

/** Parses comma-separated URLs, and refuses duplicates. */
function nodeUrls(text: string): readonly string[] {
  const urls = text.split(',').map((part) => nodeUrl(part.trim()));
  const twice = urls.find((url, index) => urls.indexOf(url) !== index);
  if (twice !== undefined) throw new InvalidArgumentError(`${twice} is given twice.`);
  return urls;
}

/** Parses `HOST:PORT`. A bare port means this machine, as in `--peers`. */
export function nodeAddress(text: string): string {
  return new URL(nodeUrl(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text)).host;
}

export const NODES = 3;
