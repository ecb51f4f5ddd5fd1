/**
 * Foresees what `relabel_configs` make of a target. Prometheus does the relabelling itself, but a container's port must
 * be published before the container starts.
 */

import { createHash } from 'node:crypto';
import { type Fields, texts } from './yaml_file.ts';

export type Labels = Readonly<Record<string, string>>;

/** Returns the labels after the steps, or undefined if one of them drops the target. Throws for a pattern that only Go knows. */
export function relabelled(discovered: Labels, steps: readonly Fields[]): Labels | undefined {
  const labels = new Map(Object.entries(discovered));
  for (const step of steps) if (!apply(step, labels)) return undefined;
  return Object.fromEntries([...labels].filter(([, value]) => value !== ''));
}

/** Changes the labels by one step, and returns whether the target stays. */
function apply(step: Fields, labels: Map<string, string>): boolean {
  const setting = (name: string, usual: string) => String(step[name] ?? usual);
  const pattern = wholeMatch(setting('regex', '(.*)'));
  const replacement = setting('replacement', '$1');
  const target = setting('target_label', '');
  const value = texts(step.source_labels)
    .map((name) => labels.get(name) ?? '')
    .join(setting('separator', ';'));
  const action = setting('action', 'replace').toLowerCase();
  if (action === 'keep' || action === 'drop') return pattern.test(value) === (action === 'keep');
  if (action.endsWith('equal')) return (value === (labels.get(target) ?? '')) === (action === 'keepequal');
  if (action === 'lowercase') labels.set(target, value.toLowerCase());
  if (action === 'uppercase') labels.set(target, value.toUpperCase());
  if (action === 'hashmod') {
    const hash = createHash('md5').update(value).digest().readBigUInt64BE(8);
    labels.set(target, String(hash % BigInt(setting('modulus', '1'))));
  }
  const match = action === 'replace' ? pattern.exec(value) : null;
  if (match !== null) labels.set(expanded(target, match), expanded(replacement, match));
  for (const [name, own] of [...labels]) {
    const ofName = pattern.exec(name);
    if (action === 'labelmap' && ofName !== null) labels.set(expanded(replacement, ofName), own);
    if (action === (ofName === null ? 'labelkeep' : 'labeldrop')) labels.delete(name);
  }
  return true;
}

/** Compiles a pattern of Go, which Prometheus anchors at both ends. */
function wholeMatch(pattern: string): RegExp {
  const own = pattern
    .replaceAll('(?P<', '(?<')
    .replaceAll(/\(\?i\)|\\[Az]/g, '')
    .replaceAll('(?i:', '(?:');
  return new RegExp(`^(?:${own})$`, pattern.includes('(?i') ? 'is' : 's');
}

/** Fills in `$1`, `${1}` and `$name`. As in Go, a name is as long as possible, so `$1x` is not `${1}x`. */
function expanded(template: string, match: RegExpExecArray): string {
  return template.replaceAll(/\$(?:\$|(\w+)|\{(\w+)\})/g, (all, plain?: string, braced?: string) => {
    const name = plain ?? braced;
    if (name === undefined) return all.slice(1);
    return (/^\d+$/.test(name) ? match[Number(name)] : match.groups?.[name]) ?? '';
  });
}
