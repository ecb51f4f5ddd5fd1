import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { targetsOf } from '../../faults/target.ts';
import type { WithContainers } from '../../model/containers.ts';
import { layoutOf } from '../compose/layout.ts';
import { containersOf } from '../compose/members.ts';
import { load, manifest, mistakes, VALID } from './testing/scenario.ts';

const services = {
  api: {
    expose: ['80'],
    deploy: { replicas: 3 },
    depends_on: { tables: { condition: 'service_completed_successfully' } },
  },
  postgres: { container_name: 'shop-db' },
  'mail_worker.v2': { scale: 2 },
  any: {},
  node: {},
  follower: {},
  tables: {},
  'db-migrate': {},
  'cassandra-seed': { expose: ['9042'] },
  grafana: {},
  debug: { profiles: ['tools'] },
};
const layout = layoutOf({ name: 'shop', services }, undefined, { compose: { file: '', services: ['api'] } });
const system: WithContainers = { ...manifest, roles: {}, containers: containersOf(layout) };
const own = { manifest: async () => system };
const killing = (target: string) => VALID.replace('kill: leader', `kill: "${target}"`);

test.each([
  ['api', [0, 1, 2]],
  ['api:1', [1]],
  ['postgres', [3]],
  ['mail_worker.v2', [4, 5]],
  ['mail_worker.v2:1', [5]],
  ['service:any', [6]],
  ['any:0', [6]],
  ['node', [7]],
  ['service:node:0', [7]],
  ['follower', [8]],
  ['cassandra-seed', [11]],
  ['all', undefined],
  ['minority', undefined],
])('%s names the containers %j', async (target, positions) => {
  const { scenario, warnings } = await load(killing(target), {}, own);
  expect(scenario.faults[0]!.containers).toEqual(positions);
  expect(warnings).toEqual([]);
});

test.each(['any', 'node:0'])('%s keeps its meaning beside a service of that name, with a warning', async (target) => {
  const { scenario, warnings } = await load(killing(target), {}, own);
  expect(scenario.faults[0]!.containers).toBeUndefined();
  expect(warnings).toMatchObject([{ message: expect.stringContaining(`write service:${target}`) }]);
});

test.each([
  ['postgress', 'did you mean "postgres"?'],
  ['api:3', 'api has api:0 to api:2'],
  ['shop-db', 'it is a host name of postgres'],
  ['tables', 'it is a one-off job: api waits for it to complete'],
  ['db-migrate', 'it is a one-off job: its name suggests a job'],
  ['grafana', 'a run does not start it: Gameday provides the load and the monitoring'],
  ['debug', 'a run does not start it: it has the profile tools'],
])('%s is refused', async (target, reason) => {
  expect(await mistakes(killing(target), {}, own)).toContain(reason);
});

test('a fault that is never healed cannot strike the service of all nodes', async () => {
  const text = killing('api').replace('heal_after: 10s', 'heal_after: never');
  expect(await mistakes(text, {}, own)).toContain('no node would be left to judge');
});

test('`may_exit` names what a run starts', async () => {
  const text = (words: string) => `${killing('api')}may_exit: [${words}]\n`;
  expect((await load(text('postgres, api:1, node:2'), {}, own)).scenario.mayExit).toHaveLength(3);
  expect(await mistakes(text('postgress'), {}, own)).toMatch(
    /a run does not start "postgress".*did you mean "postgres"/,
  );
});

test('a target picks within a service as within a group', async () => {
  const { scenario } = await load(killing('mail_worker.v2:any'), {}, own);
  const members = [0, 3, 4, 5].map((index) => ({
    index,
    state: index === 4 ? ('stopped' as const) : ('running' as const),
    hasRole: async () => false,
  }));
  expect(await targetsOf(scenario.faults[0]!, members, new Prng(1))).toMatchObject([{ index: 5 }]);
});
