/** Changes a service of the copy so that what it pushes goes to the run. The user's files stay as they are. */

import { posix } from 'node:path';
import { stringify } from 'yaml';
import { listText } from '../../../../basics/list_text.ts';
import { vmagentFile } from '../../../inputs/compose/agent_scrapes.ts';
import { type Collector, collectorOf, pathIn, variablesOf } from '../../../inputs/compose/collectors.ts';
import { escaped } from '../../../inputs/compose/dollars.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { configurationFiles } from '../../../inputs/compose/named_hosts.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { destinationOf, isAgent, RECEIVER, storeOf } from '../../../inputs/compose/telemetry.ts';
import { alloyWithShortWaits } from '../../../inputs/telemetry/alloy.ts';
import { redirectCollector } from '../../../inputs/telemetry/collector.ts';
import { providerOf } from '../../../inputs/telemetry/collector_sources.ts';
import { vmagentWithShortWaits } from '../../../inputs/telemetry/collector_waits.ts';
import {
  type RedirectOptions,
  redirectText,
  redirectVariables,
  type Variables,
} from '../../../inputs/telemetry/variables.ts';

export interface RedirectedService {
  /** The variables to set. */
  readonly variables: Readonly<Record<string, string>>;
  /** The variables to remove, each with whether the image sets it. */
  readonly unset?: ReadonlyMap<string, boolean>;
  /** The new texts of files, by their paths in the container. */
  readonly files: Readonly<Record<string, string>>;
  /** Returns the new words of its command or its entry point. */
  readonly words: (old: readonly string[]) => string[];
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
}

/** @param ofImage the variables that the service's image sets */
export function redirectService(layout: Layout, name: string, ofImage: Variables = {}): RedirectedService {
  const { project } = layout;
  const service = project.services[name]!;
  const collector = collectorOf(project, service);
  if (collector !== undefined) return redirectedCollector(collector, name, layout);
  const stays: RedirectOptions['stays'] = (address, isTaken) => {
    const destination = destinationOf(layout, name, address);
    return destination === 'traces' ? !isTaken : destination === 'collector' || destination === 'member';
  };
  const options = { receiverUrl: RECEIVER.url, stays };
  const {
    variables,
    unset = [],
    notes,
    warnings,
  } = redirectVariables({ ...ofImage, ...variablesOf(service) }, options);
  const mounted = configurationFiles(project, service).map((file) => ({
    ...file,
    ...redirectText(file.text, options),
  }));
  const prompt = (isAgent(service) ? mounted : []).flatMap((file) => {
    const isOfVmagent = file.target === vmagentFile(project, service)?.target;
    const text = isOfVmagent ? vmagentWithShortWaits(file.text) : alloyWithShortWaits(file.text);
    return text === file.text ? [] : { ...file, text };
  });
  const files = mounted.filter(({ hosts }) => hosts.length > 0);
  const words = [...(service.entrypoint ?? []), ...(service.command ?? [])];
  const places = [...files, { where: 'its command', ...redirectText(words.join('\n'), options) }].flatMap((each) =>
    each.hosts.map((host) => `${host} (${each.where})`),
  );
  return {
    variables,
    unset: new Map(unset.map((each) => [each, each in ofImage])),
    files: Object.fromEntries([...files, ...prompt].map(({ target, text }) => [target, text])),
    words: (old) => old.map((word) => redirectText(word, options).text),
    notes: [
      ...notes,
      places.length > 0 && `sends its telemetry to the run instead of ${listText(places)}`,
      prompt.length > 0 && `waits at most a second in ${listText(prompt.map(({ where }) => where))}`,
    ].filter((note) => note !== false),
    warnings,
  };
}

export function collectorInRun(collector: Collector, name: string, layout: Layout) {
  const { project, scrapes, started } = layout;
  const hosts = new Hosts(project, started);
  return redirectCollector(collector, {
    receiverUrl: RECEIVER.url,
    destinationOf: (address) => destinationOf(layout, name, address),
    isScraped: (port) => scrapes.some((each) => each.service === name && each.port === port),
    takesOnlyTraces: (address) =>
      hosts.behind(address).some(({ service }) => storeOf(service, project.services[service]!)?.takesOnlyTraces),
  });
}

/** Each file or variable that the collector reads gets the whole new configuration, so the options in its command can go. */
function redirectedCollector(collector: Collector, name: string, layout: Layout): RedirectedService {
  const service = layout.project.services[name]!;
  const { fields, notes } = collectorInRun(collector, name, layout);
  const text = stringify(fields, { aliasDuplicateObjects: false, lineWidth: 0, compat: 'yaml-1.1' });
  const given = (wanted: string) =>
    collector.sources.map(providerOf).flatMap(([provider, rest]) => (provider === wanted ? rest : []));
  const before = JSON.stringify(collector.fields);
  const isIn = (whole: string, variable: string) => whole.split(/\W+/).includes(variable);
  // These held the addresses and the keys of the exporters that are gone.
  const unused = Object.keys(service.environment ?? {}).filter((each) => isIn(before, each) && !isIn(text, each));
  const inline = escaped(`yaml:${JSON.stringify(fields)}`);
  return {
    variables: Object.fromEntries([...unused.map((each) => [each, '']), ...given('env').map((each) => [each, text])]),
    files: Object.fromEntries(given('file').map((path) => [pathIn(service, path), text])),
    words: (old) =>
      old
        .filter((word, place) => !/^--set(=|$)/.test(word) && old[place - 1] !== '--set')
        .map((word) => word.replace(/(?<=^(--config=)?)yaml:.*/s, () => inline)),
    notes,
    warnings: [],
  };
}

/**
 * Returns the keys that change.
 * @param write stores the text of a file under its name, and returns its path
 */
export function changesOf(
  service: Service,
  redirected: RedirectedService,
  write: (name: string, text: string) => string,
): Service {
  const isKept = (folder: string) => (each: { readonly source?: string; readonly target?: string }) =>
    !(posix.resolve(folder, each.target ?? each.source!) in redirected.files);
  const overlays = Object.entries(redirected.files).map(([target, text]) => ({
    type: 'bind',
    source: escaped(write(posix.basename(target), text)),
    target: escaped(target),
    bind: { selinux: 'z' },
  }));
  const variables = Object.entries(redirected.variables).map(([name, value]) => [name, escaped(value)]);
  const kept = Object.entries(service.environment ?? {}).filter(([name]) => !redirected.unset?.has(name));
  // A variable without a value removes that of the image.
  const ofImage = [...(redirected.unset ?? [])].flatMap(([name, isOfImage]) => (isOfImage ? [[name, null]] : []));
  return {
    environment: Object.fromEntries([...kept, ...ofImage, ...variables]),
    entrypoint: service.entrypoint && redirected.words(service.entrypoint),
    command: service.command && redirected.words(service.command),
    volumes: [...(service.volumes ?? []).filter(isKept('/')), ...overlays],
    configs: service.configs?.filter(isKept('/')),
    secrets: service.secrets?.filter(isKept('/run/secrets')),
  };
}
