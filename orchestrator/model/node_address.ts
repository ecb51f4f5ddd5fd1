/** The address of a node, in the one form in which it is shown, stored and compared. */
import type { ElsewhereTarget, SystemManifest } from '../../api/system.ts';

/**
 * Normalises a URL: lower-case scheme and host; no default port, credentials or trailing slash. For example,
 * `http://[::1]:8080/shop`.
 */
export function baseUrl(text: string): string {
  const { origin, pathname } = new URL(text);
  return origin + pathname.replace(/\/+$/, '');
}

/** Returns the label `instance` of a node. It includes the path, which tells nodes behind one proxy apart. */
export function instanceOf(url: string): string {
  return baseUrl(url).replace(/^\w+:\/\//, '');
}

/** Adds the manifest's user and password to a base URL. Use the result only for requests; never show or store it. */
export function withCredentials({ elsewhere }: Pick<SystemManifest, 'elsewhere'>, url: string): string {
  const targets = [...(elsewhere?.targets ?? []), ...(elsewhere?.backing ?? [])];
  const written = targets.map(urlOf).find((each) => baseUrl(each) === url);
  if (written === undefined) return url;
  const { username, password } = new URL(written);
  return username === '' && password === '' ? url : url.replace('://', () => `://${username}:${password}@`);
}

/** Returns the URL of a target as the manifest writes it. */
export function urlOf(target: ElsewhereTarget): string {
  return typeof target === 'string' ? target : target.url;
}

export function groupOfTarget(target: ElsewhereTarget): string | undefined {
  return typeof target === 'string' ? undefined : target.group;
}
