/** Plans a script from a recording in the HTTP Archive format. */

import { counted } from '../../../../basics/counted.ts';
import { parseJson } from '../../../../basics/or_undefined.ts';
import { bytesOf, type Entry, type Har } from '../../../programs/stand_ins/har.ts';
import {
  AROUND_PATH,
  type Capture,
  isLoginPage,
  type LeftOut,
  nameOf,
  type Plan,
  type Step,
  type Value,
} from '../plan.ts';
import type { Application, SourceDocument } from '../source.ts';
import { Links } from './links.ts';
import { planOf } from './logins.ts';
import { withoutPrivateData } from './private_data.ts';
import {
  bodyOf,
  fieldsOf,
  headersOf,
  type Pair,
  placeOf,
  type Recorded,
  segmentsOf,
  valuesOf,
  withValues,
} from './recorded.ts';
import { hasPassword, isSecret, learn } from './secrets.ts';

interface Exchange extends Entry {
  readonly url: URL;
}

const STATIC_TYPE = /^(image|font|audio|video)\/|css|javascript|wasm|manifest|woff/;
const STATIC_FILE = /\.(m?js|css|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf|webmanifest)$/i;
const NOT_MODIFIED = 304;
const TURNED_AWAY = 'redirected to a login in the recording';

export function planHar({ text }: SourceDocument, application: Application): Plan {
  const entries = parseJson<Har>(text.trim())?.log?.entries;
  if (!Array.isArray(entries)) throw new Error('it is not complete JSON with a list `log.entries`: export it again');
  const all = entries.flatMap((entry: Entry): Exchange[] => {
    const url = URL.parse(entry?.request?.url ?? '');
    return url && /^https?:$/.test(url.protocol) && entry.request?.method !== 'OPTIONS'
      ? [{ ...entry, url, response: entry.response ?? {} }]
      : [];
  });
  const hosts = ownHosts(all, application);
  const {
    own = [],
    files = [],
    foreign = [],
  } = Object.groupBy(all, (each) => (!hosts.has(each.url.host) ? 'foreign' : isStatic(each) ? 'files' : 'own'));
  const leftOut: LeftOut[] = [...new Set(foreign.map(({ url }) => url.host))].map((name) => ({
    name,
    reason: `other hosts than ${[...hosts].join(', ')}`,
  }));
  if (files.length > 0) leftOut.push({ name: counted(files.length, 'file'), reason: 'static content' });
  if (own.length === 0) throw new Error('it has no request for a page or an API');
  const plan = planOf(requestsOf(own, application));
  const logins = plan.logins.map(({ steps, signUp, ...login }) => ({
    ...login,
    steps: steps.map(withoutPrivateData),
    signUp: signUp && withoutPrivateData(signUp),
  }));
  return { ...plan, steps: plan.steps.map(withoutPrivateData), logins, leftOut: [...plan.leftOut, ...leftOut] };
}

/** A recording of a deployed system names none of the project's addresses. Its host is the busiest in the domain of the first page. */
function ownHosts(all: readonly Exchange[], application: Application): Set<string> {
  const dynamic = all.filter((each) => !isStatic(each));
  const local = dynamic.filter(({ url }) => application.isAt(url.href));
  if (local.length > 0) return new Set(local.map(({ url }) => url.host));
  const page = dynamic.find(({ response }) => /html/.test(response?.content?.mimeType ?? ''));
  // A recording may begin after its page has loaded.
  const origin = pairsOf(dynamic[0]?.request?.headers).find(([name]) => /^(origin|referer)$/i.test(name))?.[1];
  const first = page === dynamic[0] ? page?.url : (URL.parse(origin ?? '') ?? page?.url);
  const domain = first?.hostname.replace(/^[^.]+\.(?=.*[^.]{4}\.)/, '');
  const near = dynamic.filter(({ url }) => `.${url.hostname}`.endsWith(`.${domain}`));
  const byHost = [...Map.groupBy(near.length > 0 ? near : dynamic, ({ url }) => url.host)];
  const [busiest] = byHost.sort(([, one], [, other]) => other.length - one.length);
  return new Set(busiest?.slice(0, 1) as string[] | undefined);
}

function isStatic({ url, request, response }: Exchange): boolean {
  return (
    request?.method === 'GET' && (STATIC_FILE.test(url.pathname) || STATIC_TYPE.test(response?.content?.mimeType ?? ''))
  );
}

function pairsOf(list: readonly { name: string; value?: string }[] | undefined): Pair[] {
  return (list ?? []).map(({ name, value }) => [name, value ?? '']);
}

/** Returns each request once, with the values that earlier responses gave taken from them. */
function requestsOf(exchanges: readonly Exchange[], application: Application): Recorded[] {
  const links = new Links();
  const distinct = new Map<string, Recorded & { readonly step: { readonly captures: Capture[] } }>();
  for (const exchange of exchanges) {
    const { response = {} } = exchange;
    const segments = segmentsOf(exchange.url.pathname, application);
    const place = placeOf(segments.map((segment, index) => links.inPath(segment, segments[index - 1] ?? '')));
    const recorded = { ...stepOf(exchange, links), ...place };
    const step = { ...withValues(recorded, (leaf, name, _, keys) => links.inField(leaf, name, keys)), captures: [] };
    const reason =
      reasonOf(exchange) ?? (!hasPassword(step) && isTurnedAway(exchange, exchanges) ? TURNED_AWAY : undefined);
    // All requests of GraphQL and of JSON-RPC have one route.
    const operation = valuesOf(recorded).filter(
      ({ name, part }) => part === 'body' && /^(operationName|query|method)$/.test(name),
    );
    const key = JSON.stringify([
      nameOf(step).replaceAll(/\{\w+\}/g, '{}'),
      Object.keys(step.query ?? {}).sort(),
      operation,
      reason,
    ]);
    const first = distinct.getOrInsert(key, { step, reason });
    const json = parseJson<Value>(bytesOf(response.content).toString());
    if (reason === undefined) links.add(first.step, json, pairsOf(response.headers));
  }
  const works = new Set([...distinct.values()].flatMap(({ step, reason }) => (reason ? [] : nameOf(step))));
  return [...distinct.values()].filter(({ step, reason }) => !reason || !works.has(nameOf(step)));
}

function stepOf(exchange: Exchange, links: Links): Omit<Step, 'route' | 'path'> {
  const { url, request = {}, response = {} } = exchange;
  const { method = 'GET', postData } = request;
  const { status, content } = response;
  const type = postData?.mimeType ?? '';
  const hasOnlyFields = postData?.params?.length && !postData.text;
  const body = hasOnlyFields
    ? { form: fieldsOf(pairsOf(postData.params)) }
    : bodyOf(type, bytesOf(postData).toString());
  const { cookies = [], others = [] } = Object.groupBy(pairsOf(request.headers), ([name]) =>
    /^cookie$/i.test(name) ? 'cookies' : 'others',
  );
  // The script keeps the cookies that responses set. Of the others, it needs only a session's.
  const session = cookies
    .flatMap(([, line]) => line.split(/; */))
    .filter((cookie) => {
      const [name = '', value = ''] = cookie.split(/=(.*)/);
      learn(name, value);
      return isSecret(name) && !links.hasCookie(name);
    });
  const headers = headersOf(
    [...others, ...(session.length > 0 ? [['Cookie', session.join('; ')] as const] : [])],
    body,
  );
  const target = redirectOf(exchange);
  // A segment that is no plain word may be an id, which differs in each iteration.
  const path = target
    ?.replace(AROUND_PATH, '')
    .replaceAll(/[^/]+/g, (each) => (/^[a-z_.]+$/i.test(each) ? each : '[^/]+'));
  return {
    method: method.toUpperCase(),
    query: fieldsOf(url.searchParams),
    headers,
    body,
    redirect: target === undefined ? undefined : status,
    location: path ? `^${path}$` : undefined,
    isApi: /json/.test(content?.mimeType ?? ''),
  };
}

/** Returns the target of a redirect, which is empty if the recording lacks it, or undefined for any other response. */
function redirectOf({ response: { status = 0, headers } = {} }: Exchange): string | undefined {
  if (status < 300 || status >= 400 || status === NOT_MODIFIED) return undefined;
  return pairsOf(headers).find(([name]) => /^location$/i.test(name))?.[1] ?? '';
}

/** Whether the request was redirected to a login page, or asked for a page that the recording got at another time. */
function isTurnedAway(exchange: Exchange, all: readonly Exchange[]): boolean {
  const target = redirectOf(exchange);
  const isSameRead = ({ url, request }: Exchange) => request?.method === 'GET' && url.href === exchange.url.href;
  const isServed = (each: Exchange) => isSameRead(each) && each.response?.status === 200;
  return target !== undefined && (isLoginPage(target) || (isSameRead(exchange) && all.some(isServed)));
}

function reasonOf({ request = {}, response = {} }: Exchange): string | undefined {
  const { status = 0, content } = response;
  const { mimeType = '', text = '' } = request.postData ?? {};
  if (status === 101 || /event-stream/.test(content?.mimeType ?? '')) return 'a stream';
  if (status < 200 || status >= 400) return 'failed in the recording';
  return /multipart/.test(mimeType) && (!text || /; filename="[^"]/.test(text)) ? 'uploads a file' : undefined;
}
