import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { Archive } from './archive.ts';
import { type CheckResult, checkArchive } from './check.ts';
import { contentKey, heightKey, indexKey } from './keys.ts';
import { type Era, History, historySignatures, STAKES } from './testing/history.ts';

const root = folderForEachTest();
const directory = join(root, 'archive');

const NO_SYNC = { datasync: async () => {} };

async function filled(): Promise<{ readonly archive: Archive; readonly eras: readonly Era[] }> {
  const archive = await Archive.open(directory, NO_SYNC);
  const history = new History('a');
  const eras = Array.from({ length: 12 }, () => history.next());
  for (const { vertices, reports, statements, certificate } of eras) {
    void archive.putVertices(vertices);
    void archive.putReports(reports);
    void archive.putStatements(statements);
    await archive.putCertificate(certificate);
  }
  await archive.putSnapshot(eras[9]!.chain);
  await archive.putEvidence({ type: 'certificates', pair: [eras[0]!.certificate, eras[0]!.certificate] });
  return { archive, eras };
}

function check(archive: Archive): Promise<CheckResult> {
  return checkArchive(archive, historySignatures, STAKES);
}

test('a sound archive has no problems', async () => {
  const { archive } = await filled();
  const counts = { vertices: 48, reports: 48, certificates: 12, statements: 22, evidence: 1 };
  expect(await check(archive)).toEqual({ ...counts, problems: [], problemCount: 0 });
  await archive.close();
});

test('each damaged, missing or forged record is named', async () => {
  const { archive, eras } = await filled();
  const { database } = archive;
  const parent = eras[9]!.vertices[0]!;
  const child = eras[11]!.vertices[0]!;
  const lost = eras[11]!.vertices[1]!;
  const [childPlace, lostPlace] = await database.get([indexKey(child.id), indexKey(lost.id)]);
  const childKey = contentKey(childPlace!, child.id);
  const [bytes] = await database.get([childKey]);
  await database.write([
    // A bit of its transaction's payload.
    { type: 'put', key: childKey, value: bytes!.map((byte, i) => (i === 200 ? byte ^ 1 : byte)) },
    { type: 'delete', key: contentKey(lostPlace!, lost.id) },
    { type: 'delete', key: indexKey(parent.id) },
    { type: 'delete', key: heightKey('certificates', 5) },
  ]);
  const forged = { ...new History('b').next().reports[0]!, signature: child.signature };
  await archive.putReports([forged]);
  const few = { ...eras[11]!.certificate, ballots: eras[11]!.certificate.ballots.slice(1) };
  await archive.putCertificate(few);

  const { problems, problemCount } = await check(archive);
  const expected = [
    `the index has no valid entry for ${parent.id}`,
    ...eras[10]!.vertices.map(({ id }) => `vertex ${id}: its parent ${parent.id} is missing`),
    expect.stringMatching(`^vertex ${child.id}: its content has the id`),
    `report ${forged.id}: its signature is not valid`,
    'certificates from 5 up to certificate 6 are missing',
    'certificate 12 has a stake of 2 of 4: requires more than two thirds',
    '1 vertices or reports in the index are missing',
  ];
  expect(problems).toEqual(expect.arrayContaining(expected));
  expect([problems.length, problemCount]).toEqual([expected.length, expected.length]);
  await archive.close();
});
