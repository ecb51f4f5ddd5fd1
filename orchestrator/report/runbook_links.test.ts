/** The links of runbooks, in the report and on the page of a standing cluster. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { findPage } from '../inputs/pages.ts';
import { PROJECT_ROOT } from '../inputs/project.ts';
import { renderRunbook } from '../print/page/runbook.ts';
import { loadRunbooks } from './runbooks.ts';

const outside = temporaryFolder();
const home = join(outside, 'repository/shop');
const FILES = {
  'private.md': 'secret',
  'repository/.git/notes.md': 'secret',
  'repository/shop/key.pem': 'secret',
  'repository/docs/disks.md': '# Disks\n\nabout\n\n## Free space\n\n<b>remove</b> logs\n\n## Other\n\nunrelated\n',
  'repository/shop/runbooks/Down.md': '# Down\n\nstart it\n\n## System kv\n\nforeign\n',
  'repository/shop/runbooks/Full.md':
    '# Full\n\n[free](../../docs/disks.md#free-space), [Down][d], [gone](Gone.md), [x](../../../private.md), [y](Link.md)\n\n[d]: Down.md\n',
};
for (const [path, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(outside, path)), { recursive: true });
  writeFileSync(join(outside, path), text);
}
symlinkSync(join(outside, 'private.md'), join(home, 'runbooks/Link.md'));

test('the report has the page or section behind each link, and the path of what it cannot have', async () => {
  const runbooks = await loadRunbooks(join(home, 'runbooks'), { system: 'shop', home });
  const { text } = renderRunbook(runbooks.get('Full')!);
  const behind = [...text.matchAll(/<a href="#(.*?)">/g)].map(
    ([, id]) => text.split(`id="${id}">`)[1]?.split('</div>')[0],
  );
  expect(behind).toEqual([
    '<h5>Free space</h5><p>&lt;b&gt;remove&lt;/b&gt; logs</p>\n',
    '<h4>Down</h4><p>start it</p>\n',
  ]);
  expect(text).toContain('gone (<code>Gone.md</code>)');
  expect(text).not.toContain('secret');
});

const found = (path: string) => findPage(path, { root: PROJECT_ROOT, home });

test("an alert's link is found in the home, in its repository, or in Gameday", () => {
  expect(found('runbooks/Full.md')).toBe(join(home, 'runbooks/Full.md'));
  expect(found('shop/runbooks/Down.md')).toBe(join(home, 'runbooks/Down.md'));
  expect(found('docs/runbooks/ClusterNodeDown.md')).toBe(join(PROJECT_ROOT, 'docs/runbooks/ClusterNodeDown.md'));
});

test.each(['key.pem', '../../private.md', '.git/notes.md', 'runbooks/Link.md', 'runbooks', 'a\0.md'])(
  '%j is no page',
  (path) => {
    expect(found(path)).toBeUndefined();
  },
);
