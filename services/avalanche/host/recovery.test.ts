import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, test } from '@jest/globals';
import { Archive } from '../storage/archive.ts';
import { History, STAKES } from '../storage/testing/history.ts';
import { parametersFor } from './parameters.ts';
import { recover } from './recovery.ts';

const root = mkdtempSync(`${tmpdir()}/avalanche-recovery-`);
afterAll(() => rmSync(root, { recursive: true }));

test('a process goes on from its last checkpoint, however many there were since the snapshot', async () => {
  const archive = await Archive.open(root, { datasync: async () => {} });
  const history = new History('1');
  const eras = Array.from({ length: 50 }, () => history.next());
  for (const { vertices, reports, statements, certificate } of eras) {
    void archive.putVertices(vertices);
    void archive.putReports(reports);
    void archive.putStatements(statements);
    await archive.putCertificate(certificate);
  }
  const config = { ...parametersFor({ stakes: STAKES, own: Array(STAKES.length) }), stakes: STAKES, index: 0 };
  const recovered = await recover({ archive, config, logger: { info: () => {} } });
  const { height, last } = eras.at(-1)!.chain;
  expect(recovered!.chain).toMatchObject({ height, last });
  expect(recovered!.chain.accounts).toHaveLength(200);
  expect(recovered!.snapshotHeight).toBe(0);
  await archive.close();
});
