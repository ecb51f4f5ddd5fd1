// @needs quiet-machine

/** Validates the output of the commands that need a cluster or take long. json_schema.long.test.ts has the others. */
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';
import { type DocumentName, schemaProblems } from './testing/schema.ts';

const playground = new Playground();
playground.environment.STRESS_TEST_DATA = join(playground.directory, 'bombarder-data');
afterAll(() => playground.remove());

async function expectDocument(name: DocumentName, command: string) {
  const { stdout } = await playground.run(...command.split(' '), '--json');
  const document = JSON.parse(stdout);
  expect({ command, problems: schemaProblems(name, document) }).toEqual({ command, problems: [] });
  return document;
}

test('fault list and verify', async () => {
  expect(await playground.run('up', 'kv', '--port', String(portForUp()))).toMatchObject({ code: 0 });
  await expectDocument('faults', 'fault list');
  await expectDocument('verify', 'verify kv');
  await playground.run('down', 'kv');
}, 120_000);

test('bombarder', async () => {
  try {
    const { started } = await expectDocument('clusterStart', `bombarder cluster start --port ${portForUp()}`);
    expect(started).toHaveLength(3);
    await expectDocument('clusterStatus', 'bombarder cluster status');
    await expectDocument('load', 'bombarder flood --count 20');
    await expectDocument('verify', 'bombarder verify');
    const { followers } = await expectDocument('syncStatus', 'bombarder cluster sync-status');
    await expectDocument('resync', `bombarder cluster resync --target ${followers[0].address}`);
    await expectDocument('load', 'bombarder storm --count 50 --concurrency 2 --chaos --kills 1 --kill-interval 2');
  } finally {
    await expectDocument('clusterStop', 'bombarder cluster stop');
  }
}, 300_000);

test('scale', async () => {
  await expectDocument('scale', 'scale --ci --only CT-004 --workers 1');
}, 300_000);
