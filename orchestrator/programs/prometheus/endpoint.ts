/** The address and the credentials of a user's Prometheus. They are kept apart, so that the address can be shown. */
import { GamedayError } from '../../model/error.ts';

export type Credentials =
  | { readonly kind: 'bearer'; readonly token: string }
  | { readonly kind: 'basic'; readonly user: string; readonly password: string };

export interface Endpoint {
  /** The URL without credentials and without a trailing slash. */
  readonly url: string;
  /** `url` without a query, which may hold a key. */
  readonly shown: string;
  readonly credentials: Credentials | null;
}

/**
 * Parses `http://user:password@host:9090/prefix`. Credentials in the URL override those in the environment:
 * `<variable>_TOKEN`, or `<variable>_USER` with `<variable>_PASSWORD`. Throws USAGE, with a message that does not quote
 * the URL, which may hold a password.
 * @param flag the flag's name for messages, such as `--prometheus`
 * @param variable the prefix of the variables, such as `GAMEDAY_PROMETHEUS`
 */
export function parseEndpoint(
  text: string,
  flag: string,
  variable: string,
  environment: Readonly<Record<string, string | undefined>>,
): Endpoint {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:') || url.hostname === '')
    throw new GamedayError('USAGE', `${flag} needs a URL such as http://127.0.0.1:9090 or https://host/prefix`);
  const credentials = credentialsInUrl(url, flag) ?? credentialsInEnvironment(environment, variable);
  url.username = '';
  url.password = '';
  url.hash = '';
  const path = url.pathname.replace(/\/+$/, '');
  return { url: `${url.origin}${path}${url.search}`, shown: `${url.origin}${path}`, credentials };
}

function credentialsInUrl({ username, password }: URL, flag: string): Credentials | null {
  if (username === '' && password === '') return null;
  try {
    return { kind: 'basic', user: decodeURIComponent(username), password: decodeURIComponent(password) };
  } catch {
    throw new GamedayError(
      'USAGE',
      `${flag}: the user or password in the URL must be percent-encoded: % as %25, @ as %40`,
    );
  }
}

function credentialsInEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
  variable: string,
): Credentials | null {
  const token = environment[`${variable}_TOKEN`];
  const user = environment[`${variable}_USER`];
  const password = environment[`${variable}_PASSWORD`];
  if (token) return { kind: 'bearer', token };
  return user ? { kind: 'basic', user, password: password ?? '' } : null;
}

/** Returns the URL of a path below the endpoint, with the endpoint's query. */
export function urlBelow({ url, shown }: Pick<Endpoint, 'url' | 'shown'>, path: string): string {
  return shown + path + url.slice(shown.length);
}

/** Returns the `Authorization` header for the credentials, if there are any. */
export function authorization({ credentials }: Endpoint): Record<string, string> {
  if (credentials === null) return {};
  if (credentials.kind === 'bearer') return { authorization: `Bearer ${credentials.token}` };
  const pair = Buffer.from(`${credentials.user}:${credentials.password}`).toString('base64');
  return { authorization: `Basic ${pair}` };
}
