import { expect, test } from '@jest/globals';
import type { CriterionResult } from '../model/verdict.ts';
import { expandDescription, expandSummary } from './input.ts';

const node = (index: number) => ({ node: `${index}`, instance: `127.0.0.1:810${index}` });
const firedAt = (nodes: readonly number[], summary: string, subjects?: readonly number[]) =>
  ({
    annotations: { summary, description: 'Node {{ $labels.node }} takes {{ $value | humanizeDuration }}.' },
    firing: nodes.map((index) => ({ from: index, to: 9, labels: node(index), peak: 0.1 * (index + 1) })),
    pending: [],
    subjects: subjects?.map(node),
  }) as unknown as CriterionResult;
const DISK = 'The disk of node {{ $labels.node }} is slow';

test('a summary that names one node is followed by the others', () => {
  expect(expandSummary(firedAt([0, 1, 2, 1], DISK))).toBe(
    'The disk of node 0 is slow. The same applies to nodes 1 and 2.',
  );
  expect(expandSummary(firedAt([1, 1], DISK))).toBe('The disk of node 1 is slow');
  expect(expandSummary(firedAt([0, 1, 2], 'A disk is slow.'))).toBe('A disk is slow.');
});

test('a node whose firing the criterion allows is not named', () => {
  const criterion = firedAt([0, 2], DISK, [2]);
  expect(expandSummary(criterion)).toBe('The disk of node 2 is slow');
  expect(expandDescription(criterion)).toBe('Node 2 takes 300 ms.');
});
