/** Chooses the dashboards of a team: those that its Grafana provisions, or else all in its repository. */

import { statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { globSync } from 'tinyglobby';
import { parse } from 'yaml';
import { orUndefined } from '../../basics/or_undefined.ts';
import { copiedInto, mountedIn } from '../inputs/compose/container_files.ts';
import type { ComposeProject, Service } from '../inputs/compose/project.ts';
import { programOf } from '../inputs/compose/services.ts';
import { isFields, mappings } from '../inputs/compose/yaml_file.ts';
import { isDashboard, type Repository, readOrEmpty } from './repository.ts';

const GRAFANA = /^(grafana(-oss|-enterprise)?|otel-lgtm)$/;
const PROVISIONING = ['/etc/grafana/provisioning', '/otel-lgtm/grafana/conf/provisioning'];

/** Returns absolute paths. A dashboard without a query of Prometheus is left out. */
export function chooseDashboards(repository: Repository, project: ComposeProject | undefined): string[] {
  const provisioned = Object.entries(project?.services ?? {})
    .filter(([name, service]) => GRAFANA.test(name) || GRAFANA.test(programOf(service)))
    .flatMap(([, service]) => providerFolders(service).flatMap((folder) => mountedBelow(service, folder, '**/*.json')))
    .filter((file) => file.endsWith('.json'));
  return provisioned.length > 0 ? [...new Set(provisioned)].filter(isDashboard) : repository.dashboardFiles();
}

/** Returns the paths in the container from which Grafana loads dashboards. */
function providerFolders(grafana: Service): string[] {
  const own = grafana.environment?.GF_PATHS_PROVISIONING;
  const files = (own ? [own] : PROVISIONING)
    .flatMap((folder) => mountedBelow(grafana, posix.join(folder, 'dashboards'), '*.{yaml,yml}'))
    .filter((file) => /\.ya?ml$/.test(file));
  return files.flatMap((file) => {
    const document: unknown = orUndefined(() => parse(readOrEmpty(file), { logLevel: 'error' }));
    // Without `apiVersion`, the file is the list of providers.
    const providers = mappings(isFields(document) ? document.providers : document);
    return providers.flatMap(({ options }) => (isFields(options) && options.path ? String(options.path) : []));
  });
}

/** Returns the files of this machine that a container sees at or below a path. The pattern applies within folders. */
function mountedBelow(service: Service, path: string, pattern: string): string[] {
  const sources = [...mountedIn(service), ...copiedInto(service)].flatMap(({ source, target }) => {
    if (source === undefined) return [];
    const within = posix.relative(target, path);
    if (!within.startsWith('..')) return join(source, within);
    return posix.relative(path, target).startsWith('..') ? [] : source;
  });
  return sources.flatMap((source) => {
    const entry = orUndefined(() => statSync(source));
    if (entry?.isDirectory()) return globSync(pattern, { cwd: source, absolute: true }).sort();
    return entry === undefined ? [] : source;
  });
}
