/**
 * Reads the counters of a cluster's services. The gate asks the pages itself, right before and after a load, so that the
 * increase is that of the load's requests.
 */

import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import type { SystemManifest } from '../../../api/system.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { type Fields, isFields } from '../../inputs/compose/yaml_file.ts';
import type { ScrapedContainers, TargetGroup } from '../../members/scraping.ts';
import type { Cluster } from '../../members/types.ts';
import { RUNTIME_METRIC } from '../../model/comparison.ts';
import { serviceOf } from '../../model/members.ts';
import { memberTarget, targetsOfPods } from '../../run/index.ts';

const ANSWER_MS = 5000;
const SAMPLE = /^([a-zA-Z_:][\w:]*)[ \t]*(\{.*\})?[ \t]+(\S+)/gm;
const TYPE = /^# TYPE (\S+) (\w+)/gm;

export interface Page {
  readonly service: string;
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Lists the pages that a run would scrape. */
export function pagesOf(cluster: Cluster, manifest: SystemManifest): Page[] {
  const { all, nodes, scrapeTargets, scrapedContainers, scrapedPods } = cluster;
  if (scrapedContainers !== undefined) return pagesOfTeam(scrapedContainers);
  if (scrapedPods !== undefined)
    return targetsOfPods(cluster, manifest, scrapedPods)
      .now()
      .filter(({ position, isMain, job }) => isMain && position !== undefined && (job ?? manifest.metrics))
      .map(({ labels, position }) => ({
        service: serviceOf(all[position!]!.label),
        url: urlOf({ targets: [labels.__address__!], labels }),
      }));
  if (manifest.metrics === undefined) return [];
  return all.flatMap((node) => {
    const own = scrapeTargets?.find(({ labels }) => labels.node === String(node.index));
    // A node has no target if the team's collector scrapes it.
    const target =
      own ?? (scrapeTargets === undefined || nodes.includes(node) ? memberTarget(node, manifest) : undefined);
    return target === undefined ? [] : [{ service: serviceOf(node.label), url: urlOf(target) }];
  });
}

function urlOf({ targets, labels }: TargetGroup): string {
  const url = new URL(`${labels.__scheme__ ?? 'http'}://${targets[0]}`);
  url.pathname = labels.__metrics_path__!;
  for (const [name, value] of Object.entries(labels))
    if (name.startsWith('__param_')) url.searchParams.set(name.slice('__param_'.length), value);
  return url.href;
}

function pagesOfTeam({ layout, publishedPort }: ScrapedContainers): Page[] {
  const { container } = layout.scrapeSources.file!;
  const pages = layout.scrapes
    .filter(({ target }) => !target?.isProbe)
    .map(({ target, ...scrape }) => {
      const path = target ? target.url.pathname + target.url.search : scrape.path;
      const authorization = target && authorizationOf(target.job, (file) => container.read(file));
      return {
        service: scrape.service,
        url: `${target?.url.protocol ?? 'http:'}//127.0.0.1:${publishedPort(scrape)}${path}`,
        headers: { ...(target && { host: target.url.host }), ...(authorization && { authorization }) },
      };
    });
  return [...new Map(pages.map((page) => [page.url, page])).values()];
}

function authorizationOf(job: Fields, read: (file: string) => string | undefined): string | undefined {
  const setting = (fields: Fields, name: string) =>
    fields[name] ?? (fields[`${name}_file`] ? read(String(fields[`${name}_file`]))?.trim() : undefined);
  const { basic_auth: basic, authorization } = job;
  if (isFields(basic))
    return `Basic ${Buffer.from(`${setting(basic, 'username')}:${setting(basic, 'password') ?? ''}`).toString('base64')}`;
  if (isFields(authorization)) return `${authorization.type ?? 'Bearer'} ${setting(authorization, 'credentials')}`;
  const token = setting(job, 'bearer_token');
  return token === undefined ? undefined : `Bearer ${token}`;
}

/** Returns the counters, and the counts of histograms and summaries, by series. Rejects if the page cannot be read. */
export async function readCounters({ url, headers }: Page, signal: AbortSignal): Promise<Map<string, number>> {
  // The server is the gate's own copy, for which no certificate is made out.
  const options = { headers, agent: false, rejectUnauthorized: false, signal: withTimeLimit(signal, ANSWER_MS) };
  const request = (url.startsWith('https:') ? https : http).get(url, options);
  const [response] = (await once(request, 'response')) as [http.IncomingMessage];
  request.on('error', () => undefined);
  const page = await text(response);
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
  const types = new Map([...page.matchAll(TYPE)].map(([, name, type]) => [name, type]));
  const counts = (name: string) =>
    types.get(name) === 'counter' || (types.get(name) !== 'gauge' && /_(total|count)$/.test(name));
  const counters = new Map<string, number>();
  for (const [, name = '', labels = '', value] of page.matchAll(SAMPLE))
    if (counts(name) && !RUNTIME_METRIC.test(name) && Number.isFinite(Number(value)))
      counters.set(name + labels, Number(value));
  return counters;
}
