/** Reads Kubernetes objects from YAML and JSON. */

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments, type Tags } from 'yaml';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';

/** An object, and the file or template that it comes from. */
export interface SourcedObject {
  readonly object: KubernetesObject;
  readonly source: string;
}

export const MANIFEST_FILE = /\.(ya?ml|json)$/;

/** Kubernetes reads YAML 1.1, but takes dates and times such as `12:30` as text. */
function withoutTimes(tags: Tags): Tags {
  return tags.filter((tag) => typeof tag === 'string' || (tag.format !== 'TIME' && !tag.tag.endsWith(':timestamp')));
}

/** Returns the objects of all documents and lists, and skips documents that are no objects. Throws USAGE. */
export function objectsIn(text: string, source: string): SourcedObject[] {
  const documents = parseAllDocuments(text, { version: '1.1', customTags: withoutTimes, uniqueKeys: false });
  return documents.flatMap((document) => {
    const [error] = document.errors;
    if (error === undefined)
      return itemsOf(withoutNulls(document.toJS({ maxAliasCount: 10_000 }))).map((object) => ({ object, source }));
    if (!/^["\s]*apiVersion"?:/m.test(text)) return [];
    throw new GamedayError('USAGE', `${source} is not valid YAML: ${error.message.split('\n')[0]!.replace(/:$/, '')}`);
  });
}

/** Helm leaves a null for an empty value. To Kubernetes that is an absent field, an empty text or an empty object. */
function withoutNulls(value: unknown, parent = ''): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).flatMap(([key, own]) => {
    if (own !== null) return [[key, withoutNulls(own, key)] as const];
    if (/^(data|stringData|binaryData|args|command)$/.test(parent)) return [[key, ''] as const];
    return key === 'emptyDir' || (key === 'podSelector' && parent === 'spec') ? [[key, {}] as const] : [];
  });
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

function itemsOf(value: unknown): KubernetesObject[] {
  const { apiVersion, kind, metadata, items } = (value ?? {}) as Partial<KubernetesObject> & { items?: unknown };
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return [];
  if (kind.endsWith('List') && Array.isArray(items)) return items.flatMap(itemsOf);
  // Hook Jobs often leave the end of their name to the API server.
  const name = metadata?.name ?? metadata?.generateName?.replace(/-$/, '');
  return name === undefined ? [] : [{ ...(value as KubernetesObject), metadata: { ...metadata, name: String(name) } }];
}

/** Returns the file itself, or the YAML and JSON files in the folder and below it. */
export function manifestFiles(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' });
  return names
    .filter((name) => MANIFEST_FILE.test(name) && !/(^|\/)(\.|node_modules\/)/.test(name))
    .sort()
    .map((name) => join(path, name));
}
