/** Finds the OpenTelemetry collectors among the services, by their programs or by their configurations. */

import { posix } from 'node:path';
import { type CollectorConfiguration, collectorSources, readCollector } from '../telemetry/collector_sources.ts';
import type { Variables } from '../telemetry/variables.ts';
import { copiedInto, fileAt, type Grants, grantsOf, mountedIn, textOf } from './container_files.ts';
import { unescaped } from './dollars.ts';
import type { Service } from './project.ts';
import { dockerfileOf, programsOf } from './services.ts';

const COLLECTOR = /^otelcol|(otel|opentelemetry)-collector/;
/** Where the images of the usual distributions have their configuration. */
const USUAL_FILES = ['otelcol-contrib', 'otelcol', 'otelcol-k8s', 'otel'].map((name) => `/etc/${name}/config.yaml`);

export interface Collector extends CollectorConfiguration {
  /** The values of `--config`, as `collectorSources` returns them. */
  readonly sources: readonly string[];
}

/** Returns the service's configuration if it is a collector's, and can be read. */
export function collectorOf(project: Grants, service: Service): Collector | undefined {
  const granted = [...grantsOf(project, service, 'configs'), ...grantsOf(project, service, 'secrets')];
  const mounted = [...granted, ...mountedIn(service)];
  const read = (path: string) => {
    const whole = pathIn(service, path);
    return textOf(fileAt(mounted, whole) ?? fileAt(copiedInto(service), whole));
  };
  const words = [...(service.entrypoint ?? []), ...(service.command ?? [])].map(unescaped);
  const start = dockerfileOf(service).match(/^\s*(CMD|ENTRYPOINT)\s.*/gim) ?? [];
  const ofImage = start.flatMap((line) => line.split(/[\s",[\]]+/));
  const named = [words, ofImage].map(collectorSources).find((sources) => sources.length > 0);
  const alone = mounted.map(({ target }) => target).filter((target) => /\.ya?ml$/.test(target));
  // Without `--config`, the image says which file is read. An application may mount that file for another reason.
  const guessed = runsCollector(service) || service.build === undefined ? [...USUAL_FILES, ...alone] : [];
  for (const sources of named === undefined ? guessed.map((path) => [path]) : [named]) {
    const configuration = readCollector(sources, { environment: variablesOf(service), read });
    if (configuration !== undefined) return { ...configuration, sources };
  }
  return undefined;
}

/** Whether the image or the command is that of a collector. */
export function runsCollector(service: Service): boolean {
  return programsOf(service).some((program) => COLLECTOR.test(program));
}

/** @param project has the configs, without which a collector may be missed */
export function isCollector(service: Service, project: Grants = {}): boolean {
  return runsCollector(service) || collectorOf(project, service) !== undefined;
}

export function pathIn({ working_dir: folder = '/' }: Service, path: string): string {
  return posix.resolve('/', folder, path);
}

/** Returns the variables as the container gets them from the Compose file. */
export function variablesOf({ environment = {} }: Service): Variables {
  return Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, value && unescaped(value)]));
}
