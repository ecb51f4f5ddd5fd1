import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { Electorate } from '../core/agreement.ts';
import { consensusRules as rules } from '../core/rules.ts';
import { ballotBy, withSignature } from '../core/statements.ts';
import { Ballots } from '../core/voter/ballots.ts';
import { Archive } from '../storage/archive.ts';
import { History, STAKES } from '../storage/testing/history.ts';
import { digest } from '../wire/digest.ts';
import { parametersFor } from './parameters.ts';
import { recover } from './recovery.ts';

const root = temporaryFolder();
const VIEW = 40;

test('ballots bind after a start from an old snapshot, also at heights whose certificates were not stored', async () => {
  const archive = await Archive.open(root, { datasync: async () => {} });
  const history = new History('1');
  const eras = Array.from({ length: 14 }, () => history.next());
  for (const { vertices, reports, certificate } of eras) {
    const [ballot] = certificate.ballots;
    void archive.putVertices(vertices);
    void archive.putReports(reports);
    void archive.putStatements([withSignature(ballotBy([0], { ...ballot!, view: VIEW }, digest), ballot!.signature)]);
    if (certificate.checkpoint.height <= 11) void archive.putCertificate(certificate);
  }
  await archive.putSnapshot(eras[9]!.chain);
  const config = { ...parametersFor({ stakes: STAKES, own: Array(STAKES.length) }), stakes: STAKES, index: 0 };
  const { chain, statements } = (await recover({ archive, config, logger: { info: () => {} } }))!;
  await archive.close();

  const voter = new Ballots({ config, digest, rules, electorate: new Electorate(STAKES, rules) }, chain, statements);
  for (const { certificate } of eras.slice(11)) {
    expect(voter.skip(VIEW)).toBeNull();
    voter.advance(certificate);
  }
  expect(voter.skip(VIEW)).toMatchObject({ statement: { ballot: { height: 15 } } });
});
