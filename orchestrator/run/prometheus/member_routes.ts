/** Redirects the scrapes of the members through the proxy, in a run that does not use the jobs of a team's `prometheus.yml`. */
import { resolve } from 'node:path';
import type { Document } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import { timesAtHome } from '../../inputs/compose/scrape_file.ts';
import { type Fields, mappings, readYamlFields } from '../../inputs/compose/yaml_file.ts';
import type { Cluster, ClusterNode } from '../../members/types.ts';
import { type FaultRecord, struckMembers } from '../../model/record.ts';
import { hostPortOfUrl } from '../../model/routes.ts';
import type { Routes } from './proxy/main.ts';
import { proxiedAddress, REPEATABLE } from './proxy/start.ts';
import { memberTarget } from './scrape.ts';

/** Returns a route for each member, also for those that join later. A job has the timeout of `files.prometheus`. */
export function memberRoutes(cluster: Cluster, manifest: SystemManifest, home: string): Routes {
  const { prometheus: file } = manifest.files;
  const { global, scrape_configs: jobs } = file === undefined ? ({} as Fields) : readYamlFields(resolve(home, file));
  return new Map(
    pagesOf(cluster, manifest).map(({ url, job }) => {
      const { host, port } = hostPortOfUrl(url);
      const own = { ...mappings([global])[0], ...mappings(jobs).find(({ job_name }) => job_name === job) };
      const { timeoutMs } = timesAtHome({
        __scrape_interval__: own.scrape_interval,
        __scrape_timeout__: own.scrape_timeout,
      });
      return [proxiedAddress(url), { places: [{ host: host.replaceAll(/[[\]]/g, ''), port }], timeoutMs }];
    }),
  );
}

/** Returns the positions of the members that cannot answer a scrape: they do not run, or a partition cuts Prometheus off. */
export function haltedMembers(
  members: readonly Pick<ClusterNode, 'index' | 'state'>[],
  faults: readonly FaultRecord[],
): number[] {
  const cutOff = faults
    .filter(({ injectedAt, healedAt, undoneAt }) => injectedAt !== undefined && (healedAt ?? undoneAt) === undefined)
    .flatMap((fault) => (fault.parameters?.clients ? (fault.groups?.[0] ?? struckMembers(fault)) : []));
  return members.flatMap(({ index, state }) => (state !== 'running' || cutOff.includes(index) ? index : []));
}

/** Returns the addresses of the pages of these members. */
export function memberAddresses(cluster: Cluster, manifest: SystemManifest, positions: readonly number[]): string[] {
  return pagesOf(cluster, manifest).flatMap(({ url, member }) =>
    positions.includes(member.index) ? proxiedAddress(url) : [],
  );
}

function pagesOf({ all, scrapeTargets }: Cluster, manifest: SystemManifest) {
  return all.flatMap((member) => {
    const own = scrapeTargets?.filter(({ labels }) => labels.node === String(member.index));
    return (own ?? [(member.url && memberTarget(member, manifest)) || []].flat()).map(({ targets, labels }) => ({
      member,
      job: labels.job,
      url: new URL(`${labels.__scheme__ ?? 'http'}://${targets[0]}`),
    }));
  });
}

/** Gives each job the proxy. The orchestrator gets a job without it, since a resumed run has another port. */
export function scrapeThrough(configuration: Document, proxyUrl: string): void {
  const jobs = configuration.toJS().scrape_configs as Fields[];
  const own = { source_labels: ['job'], regex: 'gameday' };
  const proxied = jobs.map((job) => ({
    ...job,
    ...REPEATABLE,
    proxy_url: proxyUrl,
    relabel_configs: [...mappings(job.relabel_configs), { ...own, action: 'drop' }],
  }));
  const direct = { ...jobs[0], job_name: 'gameday-orchestrator', relabel_configs: [{ ...own, action: 'keep' }] };
  configuration.set('scrape_configs', configuration.createNode([...proxied, direct], { aliasDuplicateObjects: false }));
}
