/** Starts the Prometheus of a standing cluster so that its own start fires no alert. */
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { parseDocument } from 'yaml';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { PromApi } from '../../programs/prometheus/api.ts';

export interface Scraped {
  readonly configFile: string;
  /** The number of nodes that Prometheus scrapes. */
  readonly nodes: number;
}

/** After this time the rules are loaded anyway, and say what is missing. */
const SCRAPED_MS = 30_000;
const POLL_MS = 100;

export interface Started {
  readonly url: string;
  /** Sends SIGHUP. */
  reload(): void;
}

/** Loads the rules only when they can see the first scrape. Before that, every rule about a missing series would be true. */
export async function startWithRulesLast(
  start: () => Promise<Started>,
  { configFile, nodes }: Scraped,
  signal: AbortSignal,
): Promise<void> {
  const whole = readFileSync(configFile, 'utf8');
  const withoutRules = parseDocument(whole);
  withoutRules.delete('rule_files');
  writeFileSync(configFile, String(withoutRules));
  const prometheus = await start();
  if (nodes > 0) {
    await untilTried(prometheus.url, nodes, signal);
    const offsetMs = parsePrometheusDuration(String(withoutRules.getIn(['global', 'rule_query_offset'])));
    await delay(offsetMs ?? 0, undefined, { signal });
  }
  writeFileSync(configFile, whole);
  prometheus.reload();
  await untilLoaded(prometheus.url, signal);
}

/** A Prometheus that rejects its new configuration goes on with the old one, which has no rules. */
async function untilLoaded(url: string, signal: AbortSignal): Promise<void> {
  const deadline = performance.now() + SCRAPED_MS;
  while (performance.now() < deadline) {
    const metrics = await (await fetch(`${url}/metrics`, { signal })).text();
    if (/^prometheus_config_last_reload_successful 0$/m.test(metrics)) break;
    if (/^prometheus_rule_group_interval_seconds\{/m.test(metrics)) return;
    await delay(POLL_MS, undefined, { signal });
  }
  throw new GamedayError(
    'PROMETHEUS_NOT_STARTED',
    'Prometheus did not load the rules: `gameday check` looks for mistakes in them',
  );
}

/** Resolves when Prometheus has tried to scrape each node, with whatever result. */
async function untilTried(url: string, nodes: number, signal: AbortSignal): Promise<void> {
  const api = new PromApi(url);
  const deadline = performance.now() + SCRAPED_MS;
  try {
    while (performance.now() < deadline) {
      const tried = (await api.targets()).filter(({ labels, health }) => 'node' in labels && health !== 'unknown');
      if (tried.length >= nodes) return;
      await delay(POLL_MS, undefined, { signal });
    }
  } finally {
    await api.close();
  }
}
