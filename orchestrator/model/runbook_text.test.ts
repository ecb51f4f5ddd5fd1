import { expect, test } from '@jest/globals';
import { runbookFor } from './runbook_text.ts';

const RUNBOOK = '# A\n\n## Meaning\n\nm\n\n## System kv\n\nk\n\n## Systems\n\ns\n\n## Drill\n\nd\n';

test('a system has the sections of all systems and its own', () => {
  expect(runbookFor(RUNBOOK, ['kv'])).toBe(RUNBOOK);
  expect(runbookFor(RUNBOOK, ['shop', 'etcd'])).toBe(RUNBOOK.replace('## System kv\n\nk\n\n', ''));
});

test('other sections can be left out', () => {
  expect(runbookFor(RUNBOOK, ['kv'], ['Drill'])).toBe(RUNBOOK.replace('## Drill\n\nd\n', ''));
});
