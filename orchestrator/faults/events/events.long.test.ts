// @needs quiet-machine

/** Faults on events in runs and trials of the store `lines`, whose leader comes back as the leader. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { resultsOf, startTrials, trialHome } from '../../commands/search/testing/trial_home.ts';
import { Playground, root } from '../../testing/cli.ts';

jest.setTimeout(600_000);

/** Each start logs a line. With `forgets`, it also deletes the node's data. */
const MANIFEST = `import base from ${JSON.stringify(join(root, 'orchestrator/testing/lines/system.ts'))};
export default {
  ...base,
  parameters: { ...base.parameters, forgets: 'no' },
  start: (node, plan) => [
    ...['sh', '-c', 'echo "opening the store as $$"; [ "$1" = no ] || rm -f "$2/entries"; shift 2; exec "$@"', 'sh'],
    ...[plan.parameters.forgets, node.dataDirectory, ...base.start(node, plan)],
  ],
};
`;
const TIMES = 'within: 20s, heal_after: 500ms';
const CHAIN = `faults:
  - { name: first, at: 2s, kill: leader, ${TIMES} }
  - { name: starting, after: first, when: { log: 'opening the store as \\d+' }, kill: same, ${TIMES} }
  - { name: elected, after: starting, when: { role: leader }, kill: other, ${TIMES} }
  - { name: back, after: elected, when: { log: opening }, wait: 3s, pause: same, ${TIMES} }`;
const MISSED = `
  - { name: missed, at: 1s, when: { log: no such line }, within: 1h, kill: same, heal_after: 1s }`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

function home(faults: string): string[] {
  const words = trialHome(playground, [faults], '25s');
  writeFileSync(join(playground.directory, 'system.ts'), MANIFEST);
  return words;
}

test('a run passes when each event has come', async () => {
  const { code, stdout } = await playground.runScenario(...home(CHAIN));
  expect([code, stdout]).toEqual([0, expect.stringContaining('PASS')]);
  expect(playground.record().faults).toMatchObject([
    { node: 0 },
    { node: 0, event: { text: expect.stringContaining('node 0 logged "opening the store as') } },
    { node: 1, event: { text: 'node 0 took the role leader' } },
    { node: 1, event: { node: 1 } },
  ]);
});

test('a loss fails a run although an event has not come', async () => {
  const { code, stdout } = await playground.runScenario(...home(CHAIN + MISSED), '--set', 'forgets=yes');
  expect([code, stdout]).toEqual([1, expect.stringContaining('acknowledged writes are lost')]);
  expect(playground.record().faults.at(-1)!.error).toContain('not injected: its event');
});

test('a trial is judged although a fault waits until the load ends, and says what it has seen', async () => {
  const [result] = await resultsOf(startTrials(playground, home(CHAIN + MISSED)));
  expect(result).toMatchObject({ objections: [], judged: expect.arrayContaining(['durability']) });
  expect(result!.injections!.map(({ hasStruck }) => hasStruck)).toEqual([true, true, true, true, false]);
  expect(result!.injections![0]).toMatchObject({ nodes: [0] });
  const ofLeader = result!.roleChanges!.filter(({ node }) => node === 0).map(({ role }) => role);
  expect([ofLeader[0], ofLeader[1], ofLeader.at(-1)]).toEqual(['leader', 'down', 'leader']);
});
