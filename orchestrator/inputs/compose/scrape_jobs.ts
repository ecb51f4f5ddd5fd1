/** Reads from a team's `prometheus.yml` which services it scrapes, so that a run gives their series the same labels. */

import type { ComposeProject } from './project.ts';
import { type Endpoint, endpointAt } from './services.ts';
import { type Fields, isFields, readYamlFields } from './yaml_file.ts';

export interface ScrapeJob extends Endpoint {
  /** The target as it is written, such as `api:8080`. */
  readonly address: string;
  readonly path: string;
  /** `job`, the target's own labels, and Prometheus' `__scheme__` and `__param_…`. */
  readonly labels: Readonly<Record<string, string>>;
  /** Settings of the job that change its series or its requests, and that a run does not apply. */
  readonly ignored: readonly string[];
}

const IGNORED = ['relabel_configs', 'metric_relabel_configs', 'honor_labels', 'basic_auth', 'authorization'];

/** Returns the targets of `static_configs` and `dns_sd_configs` that are services of the project. Throws USAGE. */
export function readScrapeJobs(file: string, project: ComposeProject): ScrapeJob[] {
  return mappings(readYamlFields(file).scrape_configs)
    .filter((job) => !isProbe(job))
    .flatMap((job) =>
      listTargets(job).flatMap(({ address, labels }) => {
        const endpoint = endpointAt(project, address);
        if (endpoint === undefined) return [];
        const path = String(job.metrics_path ?? '/metrics');
        const ignored = IGNORED.filter((setting) => job[setting]);
        return [{ ...endpoint, address, path, labels: { ...jobLabels(job), ...labels }, ignored }];
      }),
    );
}

/** Returns the patterns of `rule_files`, as the container of Prometheus sees them. Throws USAGE. */
export function readRulePatterns(file: string): string[] {
  return texts(readYamlFields(file).rule_files);
}

/** Returns whether the job asks another server about its targets, as those of the blackbox exporter do. */
function isProbe(job: Fields): boolean {
  return mappings(job.relabel_configs).some(({ target_label }) => target_label === '__address__');
}

function listTargets(job: Fields): { readonly address: string; readonly labels: Record<string, string> }[] {
  const listed = mappings(job.static_configs).flatMap(({ targets, labels }) => {
    const pairs = Object.entries(isFields(labels) ? labels : {}).map(([name, value]) => [name, String(value)]);
    return texts(targets).map((address) => ({ address, labels: Object.fromEntries(pairs) }));
  });
  const resolved = mappings(job.dns_sd_configs).flatMap(({ names, port }) =>
    texts(names).map((name) => ({ address: `${name.replace(/^tasks\.|\.$/g, '')}:${port}`, labels: {} })),
  );
  return [...listed, ...resolved];
}

function jobLabels({ job_name, scheme, params }: Fields): Record<string, string> {
  const query = Object.entries(isFields(params) ? params : {}).map(([name, values]) => [
    `__param_${name}`,
    texts(values)[0] ?? '',
  ]);
  return { job: String(job_name), ...(scheme === 'https' ? { __scheme__: scheme } : {}), ...Object.fromEntries(query) };
}

function mappings(value: unknown): Fields[] {
  return Array.isArray(value) ? value.filter(isFields) : [];
}

function texts(value: unknown): string[] {
  return Array.isArray(value) ? value.map(String) : [];
}
