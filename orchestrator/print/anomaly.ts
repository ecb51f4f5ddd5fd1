/** Describes a checker's example as text, for the terminal and for Markdown. */
import type { Example, TitledAnomaly } from '../../checkers/index.ts';
import { describeViolation } from './violation.ts';

export function isAnomaly(example: Example): example is TitledAnomaly {
  return typeof example !== 'string' && 'sentences' in example;
}

export function describeExample(example: Example): string {
  if (typeof example === 'string') return example;
  return isAnomaly(example) ? describeAnomaly(example) : describeViolation(example);
}

/**
 *     G2-item (write skew):
 *         T1: read x: []; append 1 to y
 *         T2: read y: []; append 2 to x
 *       T1 comes before T2: T1 read list x as [], without the 2 that T2 appended.
 *       …
 */
function describeAnomaly({ title, sentences, cycle }: TitledAnomaly): string {
  const transactions = cycle?.links.map(({ name, steps }) => `    ${name}: ${steps.join('; ')}`) ?? [];
  return [`${title}:`, ...transactions, ...sentences.map((sentence) => `  ${sentence}`)].join('\n');
}
