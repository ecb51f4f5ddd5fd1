/** Reads the configuration of an OpenTelemetry collector from the sources that its arguments name. */

import { parse } from 'yaml';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { type Fields, isFields } from '../compose/yaml_file.ts';
import type { Variables } from './variables.ts';

export interface Surroundings {
  readonly environment: Variables;
  /** Returns the text of a file that the collector sees. */
  readonly read: (path: string) => string | undefined;
}

export interface CollectorConfiguration {
  /** All sources, merged. References to variables and files are resolved only where they stand for a mapping or a list. */
  readonly fields: Fields;
  /** Returns a value with its references resolved. */
  readonly resolved: (value: unknown) => string;
}

const REFERENCE = /(?<!\$)\$(?:\{([^{}]*)\}|([A-Z_]\w*))/g;
/** References may refer to each other in a circle. */
const DEPTH_MAX = 20;
const ALIASES_MAX = 1000;

/**
 * Returns the values of `--config`, such as `/etc/otel.yaml` or `env:CONFIG`, and then those of `--set` in the form `yaml:…`.
 * @param words may be those of `sh -c`
 */
export function collectorSources(words: readonly string[]): string[] {
  const split = words.flatMap((word) =>
    /\s--config[= ]/.test(word) ? word.replaceAll(/["';]/g, ' ').split(/\s+/) : word,
  );
  const valuesOf = (option: string) =>
    split.flatMap((word, place) => {
      if (word.startsWith(`${option}=`)) return word.slice(option.length + 1);
      return (word === option && split[place + 1]) || [];
    });
  const asYaml = (pair: string) => pair.replace(/^([^=]*)=/, (_, key: string) => `yaml:${key.replaceAll('.', '::')}: `);
  return [...valuesOf('--config'), ...valuesOf('--set').map(asYaml)];
}

/** Returns `otlp` for the component `otlp/vendor`. */
export function typeOf(id: string): string {
  return id.split('/')[0]!;
}

/** Splits a source into its provider and the rest. */
export function providerOf(source: string): readonly [provider: string, rest: string] {
  const [, provider = 'file', rest] = /^(?:([a-z][a-z\d]+):)?(.*)$/s.exec(source)!;
  return [provider, rest!];
}

/** Returns undefined if a source cannot be read, or if they are not the configuration of a collector. */
export function readCollector(sources: readonly string[], around: Surroundings): CollectorConfiguration | undefined {
  const textOf = (source: string) => {
    const [provider, rest] = providerOf(source);
    const [name = '', fallback] = rest.split(/:-(.*)/s);
    if (provider === 'env') return around.environment[name] ?? fallback;
    return provider === 'file' ? around.read(rest) : provider === 'yaml' ? rest : undefined;
  };
  const resolved = (value: unknown) =>
    String(value ?? '').replaceAll(REFERENCE, (_, inner: string | undefined, bare: string) => {
      const source = inner ?? bare;
      return textOf(/^\w+:(?!-)/.test(source) ? source : `env:${source}`)?.trim() ?? '';
    });
  const expanded = (value: unknown, depth: number): unknown => {
    if (Array.isArray(value)) return value.map((each) => expanded(each, depth));
    if (isFields(value))
      return Object.entries(value)
        .map(([key, each]) => key.split('::').reduceRight((inner, name) => ({ [name]: inner }), expanded(each, depth)))
        .reduce(merged, {});
    const included = depth < DEPTH_MAX && /^\$\{[^{}]*\}$/.test(String(value)) ? parsed(resolved(value)) : undefined;
    return included && typeof included === 'object' ? expanded(included, depth + 1) : value;
  };
  const parts = sources.map((source) => parsed(textOf(source)));
  // An anchor that contains itself has no end.
  const fields = parts.every(isFields)
    ? orUndefined(() => parts.map((part) => expanded(part, 0)).reduce(merged, {}))
    : {};
  const isCollector = isFields(fields) && isFields(fields.service) && isFields(fields.service.pipelines);
  return isCollector ? { fields, resolved } : undefined;
}

function parsed(text = ''): unknown {
  return orUndefined(() => parse(text, { merge: true, logLevel: 'error', maxAliasCount: ALIASES_MAX }));
}

/** As in the collector, mappings are merged, and a later list replaces an earlier one. */
function merged(earlier: unknown, later: unknown): unknown {
  if (!isFields(earlier) || !isFields(later)) return later;
  const both = Object.entries(later).map(([key, value]) => [key, merged(earlier[key], value)]);
  return { ...earlier, ...Object.fromEntries(both) };
}
