/**
 * Foresees what `relabel_configs` make of a target. Prometheus does the relabelling itself, but a container's port must
 * be published before the container starts.
 */

import { createHash } from 'node:crypto';
import { expand, goRegexp } from '../go_regexp.ts';
import { type Fields, texts } from './yaml_file.ts';

export type Labels = Readonly<Record<string, string>>;

/** Returns the labels after the steps, or undefined if one of them drops the target. Throws for a pattern that is not valid. */
export function relabelled(discovered: Labels, steps: readonly Fields[]): Labels | undefined {
  const labels = new Map(Object.entries(discovered));
  for (const step of steps) if (!apply(step, labels)) return undefined;
  return Object.fromEntries([...labels].filter(([, value]) => value !== ''));
}

/** Changes the labels by one step, and returns whether the target stays. */
function apply(step: Fields, labels: Map<string, string>): boolean {
  const setting = (name: string, usual: string) => String(step[name] ?? usual);
  const pattern = goRegexp(`^(?s:${setting('regex', '(.*)')})$`);
  const replacement = setting('replacement', '$1');
  const target = setting('target_label', '');
  const value = texts(step.source_labels)
    .map((name) => labels.get(name) ?? '')
    .join(setting('separator', ';'));
  const action = setting('action', 'replace').toLowerCase();
  if (action === 'keep' || action === 'drop') return pattern.test(value) === (action === 'keep');
  if (action.endsWith('equal')) return (value === (labels.get(target) ?? '')) === (action === 'keepequal');
  if (action === 'lowercase')
    labels.set(
      target,
      mapLetters(value, (letter) => [...letter.toLowerCase()][0]!),
    );
  if (action === 'uppercase')
    labels.set(
      target,
      mapLetters(value, (letter) => letter.toUpperCase()),
    );
  if (action === 'hashmod') {
    const hash = createHash('md5').update(value).digest().readBigUInt64BE(8);
    labels.set(target, String(hash % BigInt(setting('modulus', '1'))));
  }
  if (action === 'replace') {
    const name = expand(target, pattern, value);
    if (name) labels.set(name, expand(replacement, pattern, value)!);
  }
  if (!action.startsWith('label')) return true;
  for (const [name, own] of [...labels].filter(([, text]) => text !== '')) {
    const mapped = expand(replacement, pattern, name);
    if (action === 'labelmap' && mapped !== undefined) labels.set(mapped, own);
    if (action === (mapped === undefined ? 'labelkeep' : 'labeldrop')) labels.delete(name);
  }
  return true;
}

/** Go changes the case of each letter alone, and never makes two letters of one, as JavaScript does with `ß`. */
function mapLetters(text: string, change: (letter: string) => string): string {
  return Array.from(text, (letter) => ([...change(letter)].length === 1 ? change(letter) : letter)).join('');
}
