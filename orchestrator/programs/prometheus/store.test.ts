import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { checkUndamaged } from './store.ts';

const directory = mkdtempSync(join(tmpdir(), 'store-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function check(line: string): Promise<void> {
  const log = join(directory, 'judge.log');
  writeFileSync(log, `time=2026-11-21T10:00:00Z level=INFO msg="Starting Prometheus"\n${line}\n`);
  await checkUndamaged(log, 'tsdb');
}

test.each([
  'level=WARN source=main.go:1518 msg="This filesystem is not supported and may lead to data corruption and data loss." fs_type=NFS_SUPER_MAGIC',
  'level=WARN source=head.go:864 msg="Failed to read series state file, skipping the fast startup" err="no such file"',
  'level=WARN source=db.go:2096 msg="Found corrupted block, but replaced by compacted one so it\'s safe to delete."',
])('%s loses nothing', (line) => expect(check(line)).resolves.toBeUndefined());

test.each([
  'level=WARN source=db.go:1219 msg="Encountered WAL read error, attempting repair" err="unexpected EOF"',
  'level=ERROR source=head.go:822 msg="Loading on-disk chunks failed" err="out of sequence"',
])('%s is a loss', (line) => expect(check(line)).rejects.toMatchObject({ code: 'TSDB_CORRUPT' }));
