/** Finds the destination of a script's HTTP request, for the modules that wrap k6's functions to record it. */

/** The position of the URL and of the params among the arguments of each function of `k6/http`. */
export const POSITIONS: Readonly<Record<string, readonly [url: number, params: number]>> = {
  get: [0, 1],
  head: [0, 1],
  post: [0, 2],
  put: [0, 2],
  patch: [0, 2],
  del: [0, 2],
  options: [0, 2],
  request: [1, 3],
  asyncRequest: [1, 3],
};

const ORIGIN = /^(\w+):\/\/(?:[^/?#]*@)?([^/?#]*?)(:\d+)?(?:[/?#]|$)/;

/**
 * `http://127.0.0.1:8080`, without credentials.
 * @param url a text, the result of `http.url`, or a request of a batch
 * @param hosts k6's option, which sends a name, with or without a port, to another address
 */
export function originOf(url: unknown, hosts: Readonly<Record<string, string>>): string {
  if (typeof url === 'object' && url !== null) return originOf((url as { url?: unknown }).url, hosts);
  const [, scheme, host = '', port = ''] = ORIGIN.exec(String(url)) ?? [];
  if (scheme === undefined) return '';
  const other = hosts[host + (port || (scheme === 'https' ? ':443' : ':80'))] ?? hosts[host] ?? host;
  const hasPort = /^[^:]*:\d+$|\]:\d+$/.test(other);
  return `${scheme}://${other}${hasPort ? '' : port}`;
}

/** Returns the path of a URL, with `#` for each word that has a digit and is not a version such as `v1`. */
export function withoutIds(url: unknown): string {
  if (typeof url === 'object' && url !== null) return withoutIds((url as { url?: unknown }).url);
  const words = String(url)
    .replace(/^\w+:\/\/[^/?#]*|[?#;].*/g, '')
    .split('/');
  return words.map((word) => (/[\d@]/.test(word) && !/^v\d$/.test(word) ? '#' : word)).join('/') || '/';
}
