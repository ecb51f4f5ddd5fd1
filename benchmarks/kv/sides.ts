/** The two that are compared: three nodes of the store, and three members of etcd, each as it is when nothing is tuned. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inTurns } from '../bench.ts';
import type { RunningCluster } from '../cluster.ts';
import type { Api, NodesName, SideName } from './api.ts';
import { BulkClient } from './bulk.ts';

export interface Side extends RunningCluster {
  readonly name: NodesName;
  readonly api: Api;
}

/** Measures kv, etcd, etcd, kv and so on. @returns the results of each side, by pair */
export async function inPairs<T>(pairs: number, measure: (side: SideName, pair: number) => Promise<T>) {
  const [kv, etcd] = await inTurns<SideName, T>(['kv', 'etcd'], pairs, measure);
  return { kv: kv!, etcd: etcd! };
}

export function pidsOf({ cluster }: RunningCluster): number[] {
  return cluster.nodes.map(({ pid }) => pid);
}

/** Writes entries of 256 bytes. @returns the path of a JSON array of the identifiers by which they are read */
export async function prefill({ api, urls, directory }: Side, entries: number, signal: AbortSignal): Promise<string> {
  await using client = new BulkClient(api, urls);
  const file = join(directory, 'keys.json');
  writeFileSync(file, JSON.stringify(await client.create(entries, signal)));
  return file;
}

/** Returns how often all nodes together have made their log durable since they started. */
export async function countFsyncs({ api, urls }: Side, signal: AbortSignal): Promise<number> {
  return api.fsyncs === null ? 0 : sumOfMetric(urls, api.fsyncs, signal);
}

export async function sumOfMetric(urls: readonly string[], name: string, signal?: AbortSignal): Promise<number> {
  const texts = await Promise.all(urls.map(async (url) => (await fetch(`${url}/metrics`, { signal })).text()));
  return texts.reduce((sum, text) => sum + parseCounter(text, name), 0);
}

/** @param text in Prometheus' text format; the counter has one series */
export function parseCounter(text: string, name: string): number {
  const line = text.split('\n').find((each) => each.startsWith(`${name} `) || each.startsWith(`${name}{`));
  if (line === undefined) throw new Error(`the node's metrics have no ${name}`);
  return Number(line.slice(line.lastIndexOf(' ') + 1));
}
