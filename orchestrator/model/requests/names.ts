/** Names the route and the group of a request. A name has no credentials, no query and no ids. */

import { printableLine } from '../../../basics/printable.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { withBareUrls } from '../k6_thresholds.ts';
import { PATH_TAG, type Tags } from '../traffic.ts';
import { isOutsideLoad, type Protocol } from './batch.ts';
import { IS_ID } from './tags.ts';

export interface Route {
  readonly protocol: Protocol;
  /** The HTTP method, `gRPC` or `WebSocket`. */
  readonly method: string;
  /** Empty if the script has named the request. */
  readonly host: string;
  /** The path of the URL, or the name that the script gave. */
  readonly path: string;
  readonly group: string;
}

const ID = '#';
/** More different words than this at one place of a path are ids too, such as the slugs of products. */
const WORDS_MAX = 20;
/** The first word of a path, or that after `/api/v1`, usually names a resource, of which an API has many. */
const RESOURCES_MAX = 100;
const API_ROOT = /^(\/(api|rest|v\d+))*$/;
const DEPTH_MAX = 12;
const LENGTH_MAX = 120;

/** Makes a text of the script fit for one line of a report or a terminal. */
export function shown(text: string): string {
  const line = printableLine(withBareUrls(mask(text)));
  return line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX - 1)}…` : line;
}

/** Turns k6's `::shop::pay` into `shop › pay`. */
export function groupName(path: string): string {
  return shown(path.replace(/^::/, '').replaceAll('::', ' › '));
}

export function routeOf(protocol: Protocol, tags: Tags): Route {
  const name = tags.name ?? tags.url ?? tags[PATH_TAG] ?? '';
  const group = groupName(tags.group ?? (isOutsideLoad(tags) ? 'setup or teardown' : ''));
  if (protocol === 'grpc') return { protocol, method: 'gRPC', host: '', path: name, group };
  const method = protocol === 'ws' ? 'WebSocket' : (tags.method ?? '');
  const [, host = '', rest] = /^(?:\w+:\/\/(?:[^/]*@)?([^/?#]*)|\$\{\}(?=\/))([^?#;]*)/.exec(name) ?? [];
  if (rest === undefined) return { protocol, method, host, path: name.replace(/\?\S*=\S*/g, ''), group };
  const words = rest.split('/').map((word) => (IS_ID.test(word) ? ID : word));
  return { protocol, method, host, path: words.join('/') || '/', group };
}

/**
 * Returns the name of each route, such as `GET /items/#`. Routes that differ only by an id get the same name. A name has the
 * host only if the script calls several; all nodes count as one.
 * @param isFixed whether a word of a path is known to be no id
 */
export function routeNames(
  routes: readonly Route[],
  isNode: (host: string) => boolean,
  isFixed: (word: string) => boolean = () => false,
): string[] {
  const hostOf = ({ host }: Route) => (isNode(host) ? '' : host);
  const hasSeveralHosts = new Set(routes.filter(({ host }) => host !== '').map(hostOf)).size > 1;
  const paths = routes.map(({ path }) => path.split('/'));
  foldIds(
    paths.filter((_, place) => routes[place]!.protocol !== 'grpc'),
    isFixed,
  );
  return routes.map((route, place) => {
    const name = `${hasSeveralHosts ? hostOf(route) : ''}${paths[place]!.join('/')}` || '(no name)';
    return shown(name.startsWith(`${route.method} `) ? name : `${route.method} ${name}`.trim());
  });
}

/** Replaces words in place where too many different ones follow the same beginning. */
function foldIds(paths: readonly string[][], isFixed: (word: string) => boolean): void {
  for (let depth = 1; depth <= DEPTH_MAX; depth += 1) {
    const deep = paths.filter((words) => words.length > depth && !isFixed(words[depth]!));
    for (const [beginning, siblings] of Map.groupBy(deep, (words) => words.slice(0, depth).join('/'))) {
      const most = API_ROOT.test(beginning) ? RESOURCES_MAX : WORDS_MAX;
      if (new Set(siblings.map((words) => words[depth])).size <= most) continue;
      for (const words of siblings) words[depth] = ID;
    }
  }
}
