/** Gives a run's targets the team's timeout at the run's short interval: runs the proxy, and records the gaps. */
import type { Document } from 'yaml';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { Cluster } from '../../members/types.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { haltedMembers, memberAddresses, memberRoutes, scrapeThrough } from './member_routes.ts';
import type { Route } from './proxy/patience.ts';
import { readMissedScrapes, type ScrapeProxy, startScrapeProxy, tellProxy } from './proxy/start.ts';
import type { TeamScrapes } from './team_scrapes.ts';

type Team = Pick<TeamScrapes, 'routes' | 'start' | 'addressesOf'>;

const POLL_MS = 200;
/** A rule tolerates three intervals between two samples. The rest is for scrapes that begin late. */
const INTERVALS_APART_MAX = 3.5;

export class Scraping {
  /** False if nothing is scraped, or if the manifest has a timeout, which Prometheus then keeps by itself. */
  readonly #waits: boolean;
  readonly #context: RunContext;
  #proxy: ScrapeProxy | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(context: RunContext) {
    const { metrics, compose } = context.options.loaded.manifest;
    this.#context = context;
    this.#waits = (metrics ?? compose?.prometheus) !== undefined && metrics?.timeoutSeconds === undefined;
  }

  /** Starts the proxy if the run needs it. The returned function makes the last change to the jobs of the run's configuration. */
  async start(cluster: Cluster, team: Team | undefined): Promise<(configuration: Document) => void> {
    if (team === undefined && !this.#waits) return () => undefined;
    const { manifest, home } = this.#context.options.loaded;
    this.#proxy ??= await startScrapeProxy(
      team?.routes() ?? memberRoutes(cluster, manifest, home),
      this.#context.registry,
    );
    const { url } = this.#proxy;
    return team?.start(url) ?? ((configuration) => scrapeThrough(configuration, url));
  }

  /** Keeps the proxy informed. */
  follow(prometheusUrl: string, cluster: Cluster, team: Team | undefined): void {
    if (!this.#waits && cluster.scrapedPods === undefined) return;
    const { journal, options } = this.#context;
    let told: readonly string[] | undefined;
    // The route to a pod that has gone stays, since Prometheus asks for some seconds more.
    const routes: Record<string, Route> = {};
    let toldRoutes = 0;
    const backAt: Record<string, number> = {};
    const tell = () => {
      const positions = haltedMembers(cluster.all, journal.record.faults);
      const halted = team?.addressesOf(positions) ?? memberAddresses(cluster, options.loaded.manifest, positions);
      if (cluster.scrapedPods) Object.assign(routes, Object.fromEntries(team!.routes()));
      if (told?.join() === halted.join() && toldRoutes === Object.keys(routes).length) return;
      for (const address of told ?? []) if (!halted.includes(address)) backAt[address] = Date.now();
      tellProxy(journal.directory.path, { prometheusUrl, halted, backAt, routes });
      told = halted;
      toldRoutes = Object.keys(routes).length;
    };
    tell();
    clearInterval(this.#timer);
    // After an error, such as a full disk, the next turn tries again.
    this.#timer = setInterval(() => orUndefined(tell), POLL_MS);
  }

  /** Records the gaps. */
  finish(): void {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    const { journal, options } = this.#context;
    const apartMs = INTERVALS_APART_MAX * scrapeTimes(options.loaded.manifest.metrics).intervalMs;
    const missedScrapes = readMissedScrapes(journal.directory.path, apartMs);
    if (missedScrapes.length > 0) journal.update({ missedScrapes });
  }

  async stop(): Promise<void> {
    await this.#proxy?.stop();
  }
}
