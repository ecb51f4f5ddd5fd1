/**
 * Reads what containers use from Docker's API. `docker stats` rounds to three digits, and the containers' own files are out of
 * reach with Docker Desktop.
 */

import { once } from 'node:events';
import { get, type RequestOptions } from 'node:http';
import { json } from 'node:stream/consumers';
import type { Usage } from '../../members/member.ts';
import { docker } from '../../programs/docker.ts';

const ANSWER_MS = 10_000;

/** The fields that are read from `GET /containers/{id}/stats`. A stopped container has no `networks`. */
export interface Stats {
  readonly read: string;
  readonly networks?: Readonly<Record<string, { readonly rx_bytes: number }>>;
  /** In nanoseconds. */
  readonly cpu_stats?: { readonly cpu_usage?: { readonly total_usage: number } };
  /** The memory without cached files is `anon` with cgroup v2, and `total_rss` with v1. */
  readonly memory_stats?: { readonly stats?: { readonly anon?: number; readonly total_rss?: number } };
}

export async function engineAddress(): Promise<RequestOptions> {
  const named = await docker(['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']).catch(() => '');
  const endpoint = named.trim() || process.env.DOCKER_HOST || 'unix:///var/run/docker.sock';
  if (endpoint.startsWith('unix://')) return { socketPath: endpoint.slice('unix://'.length) };
  const { hostname, port } = new URL(endpoint);
  return { hostname: hostname.replace(/^\[|\]$/g, ''), port };
}

export function receivedBytes(networks: Stats['networks'] = {}): number {
  return Object.values(networks).reduce((total, network) => total + network.rx_bytes, 0);
}

/** Returns a function that reads a container's usage. That resolves with undefined if Docker does not know it. */
export function usageReader(): (id: string) => Promise<Usage | undefined> {
  let engine: Promise<RequestOptions> | undefined;
  const read = async (id: string) => {
    engine ??= engineAddress();
    const path = `/containers/${id}/stats?stream=false&one-shot=true`;
    const request = get({ ...(await engine), path, agent: false, signal: AbortSignal.timeout(ANSWER_MS) });
    const [response] = await once(request, 'response');
    request.on('error', () => undefined);
    const { cpu_stats: cpu, memory_stats: memory, networks } = (await json(response)) as Stats;
    if (!cpu?.cpu_usage?.total_usage) return undefined;
    return {
      cpuSeconds: cpu.cpu_usage.total_usage / 1e9,
      memoryBytes: memory?.stats?.anon ?? memory?.stats?.total_rss ?? 0,
      receivedBytes: networks && receivedBytes(networks),
    };
  };
  return (id) => read(id).catch(() => undefined);
}
