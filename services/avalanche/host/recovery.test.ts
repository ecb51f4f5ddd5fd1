import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { Consensus } from '../core/consensus.ts';
import { digest, transaction, vertex } from '../core/testing/content.ts';
import { Network } from '../core/testing/network.ts';
import { Archive } from '../storage/archive.ts';
import { History, STAKES } from '../storage/testing/history.ts';
import { parametersFor } from './parameters.ts';
import { recover } from './recovery.ts';

const root = temporaryFolder();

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

test('a vertex with a parent from before the snapshot does not wait for it after a start', async () => {
  const chain = { height: 20, last: 'twenty', accounts: [], settled: [], contested: [] };
  const vertices = [
    vertex('voted on', [transaction('first', 'x', 0)], ['ancient'], 20),
    vertex('later', [transaction('rival', 'x', 0)], [], 20),
  ];
  const archive = {
    restore: async () => ({ chain, vertices, statements: [] }),
    upgrade: async () => {},
    certificates: async () => [],
    find: async () => ({ vertices: [], reports: [] }),
  };
  const config = new Network(4).config(1);
  const core = new Consensus(config, digest, new Prng(1), await recover({ archive, config, logger: { info() {} } }));
  expect([core.isPreferred('first'), core.isPreferred('rival')]).toEqual([true, false]);
});
