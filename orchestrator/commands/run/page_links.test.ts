import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../inputs/project.ts';
import { linkLines } from './page_links.ts';

const run = { directory: '/runs/a', live: 'http://127.0.0.1:1/' };

test('a path becomes a link that opens on this machine', () => {
  expect(linkLines({ dashboard_url: 'd/gameday-kv', runbook_url: 'docs/runbooks/KvNoLeader.md' }, run)).toEqual([
    'dashboard: http://127.0.0.1:1/ now, and after the run file:///runs/a/report.html',
    `runbook: ${pathToFileURL(join(PROJECT_ROOT, 'docs/runbooks/KvNoLeader.md'))}`,
  ]);
});

test('a URL stays, and a link that the alert lacks is not made up', () => {
  expect(linkLines({ runbook_url: 'https://example.org/a' }, run)).toEqual(['runbook: https://example.org/a']);
});
