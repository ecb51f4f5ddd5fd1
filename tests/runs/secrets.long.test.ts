/** No output of a run has a secret, wherever that came in. */
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { until } from '../../basics/until.ts';
import { CI_JOB, FLAG, GAMEDAY, PlantedProject, STORE, secretsIn, VARIABLE } from './testing/planted_secrets.ts';

const folder = folderForEachTest();

/** Returns all that the live page sends until the run ends. */
async function liveStates(project: PlantedProject): Promise<string> {
  const address = () => /live +(http:\S+\/)/.exec(project.printed)?.[1];
  await until(() => address() !== undefined, { withinMs: 120_000, everyMs: 200 });
  let text = await (await fetch(address()!)).text();
  for await (const piece of (await fetch(`${address()}events`)).body!) {
    text += Buffer.from(piece);
    if (text.includes('event: report')) break;
  }
  return text;
}

test('a run of processes, and the later commands on it, show no secret', async () => {
  const project = new PlantedProject(folder, STORE, `${VARIABLE} ${FLAG}`);
  const [run, live] = await Promise.all([
    project.shell(`${VARIABLE} ${CI_JOB} run smoke ${FLAG} --verbose`),
    liveStates(project),
  ]);
  expect(run).toEqual({ code: 1, said: expect.stringContaining('dropping all data of REDACTED') });
  expect(secretsIn(project.read('.gameday/runs/*/logs/node_0.log'))).toEqual(project.secrets);
  expect(live).toMatch(/REDACTEDX+ REDACTED/);
  expect(secretsIn(live)).toEqual([]);
  expect(run.said).toContain('are left out, because a label contains a secret');
  expect(project.read('out/artifact/*/tsdb/**')).toBe('');
  expect(project.read('out/artifact/*/report.html')).toContain('starting with REDACTED');
  expect(project.leaks()).toEqual([]);

  // Now only the stored run knows the secrets.
  await project.shell('rm .env *.txt app.conf system.ts');
  expect(await project.shell(`${GAMEDAY} recheck .gameday/runs/* --json > out/recheck.json`)).toMatchObject({
    code: 1,
  });
  expect(JSON.parse(project.read('out/recheck.json')).record).toMatchObject({
    system: 'store',
    verdict: { result: 'fail' },
  });
  expect(await project.shell(`${GAMEDAY} report .gameday/runs/* --bundle out/finding`)).toMatchObject({ code: 0 });
  expect(project.read('out/finding/issue.md')).toContain('--wsrep-sst-auth=backup:REDACTED');
  expect(project.leaks()).toEqual([]);
}, 400_000);
