import { describe, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import { describeNodes, hostingMistake, processesOf } from './hosting.ts';

const alone = { name: 'kv' } as SystemManifest;
const hosting = { name: 'avalanche', hosting: { default: 5, max: 50 } } as SystemManifest;

test('nodes are hosted by processes, or are processes', () => {
  expect(processesOf({ nodes: 3 })).toBe(3);
  expect(processesOf({ nodes: 150, hostNodes: 50 })).toBe(3);
  expect(describeNodes({ nodes: 1 })).toBe('1 node');
  expect(describeNodes({ nodes: 150, hostNodes: 50 })).toBe('150 nodes in 3 processes');
});

describe('what cannot be is refused by the rule that it breaks', () => {
  test.each([
    [{ nodes: 3 }, alone, undefined],
    [{ nodes: 150, hostNodes: 50 }, hosting, undefined],
    [{ nodes: 3, hostNodes: 3 }, alone, 'each node of kv has its own process: leave the number per process out'],
    [{ nodes: 150, hostNodes: 75 }, hosting, '75 nodes per process: avalanche can have at most 50'],
    [
      { nodes: 150, hostNodes: 40 },
      hosting,
      '150 nodes cannot be divided into processes of 40: expected a multiple of 40',
    ],
    [{ nodes: 150, hostNodes: 1 }, hosting, '150 nodes with 1 per process need 150 processes: expected at most 100'],
  ])('%j', (size, manifest, mistake) => {
    expect(hostingMistake(size, manifest)).toBe(mistake);
  });
});
