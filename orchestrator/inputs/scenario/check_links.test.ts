import { expect, test } from '@jest/globals';
import type { WithContainers } from '../../model/containers.ts';
import { load, manifest, mistakes } from './testing/scenario.ts';

const hook = async () => undefined;
const { start: _, ...unstarted } = manifest;
const shop: WithContainers = {
  ...unstarted,
  elsewhere: { targets: ['http://api:1', 'http://api:2'], disconnect: hook, connect: hook },
  containers: {
    nodes: 2,
    members: [
      { service: 'api', replica: 0 },
      { service: 'api', replica: 1 },
      ...['db', 'nginx', 'agent', 'mailer', 'migrate'].map((service) => ({ service, replica: 0 })),
    ],
    refusals: new Map([['migrate', 'it is a job']]),
    networks: new Map(
      Object.entries({
        api: ['front', 'back'],
        db: ['back'],
        nginx: ['front'],
        agent: [],
        mailer: ['mail'],
        migrate: ['back'],
      }),
    ),
  },
};

const scenario = (fault: string) => `version: 1
id: kv-x
title: A scenario
system: kv
nodes: 2
load: { script: kv/steady.ts, profile: steady, rate: 150/s, duration: 60s }
faults: [{ name: cut, at: 20s, ${fault} }]
criteria: [{ alert: KvNoLeader, expect: silent }]
`;
const withCompose = { manifest: async () => shop };

test.each([
  ['partition: [api, db], heal_after: never', { target: 'api | db', containers: [0, 1], peers: [2] }],
  ['latency: [db, api:1], delay: 1s, direction: in, heal_after: 5s', { containers: [2], peers: [1] }],
  ['partition: [api:0, api:1], heal_after: 5s', { containers: [0], peers: [1] }],
  ['latency: db, delay: 1s, heal_after: 5s', { containers: [2] }],
])('reads %s', async (fault, plan) => {
  const { faults } = (await load(scenario(fault), {}, withCompose)).scenario;
  expect(faults).toMatchObject([{ ...plan, groups: undefined }]);
});

test.each([
  ['[api, ngnix]', /"ngnix" names no group or service: expected api, db, nginx, agent, mailer.*nginx/],
  ['[any, db]', /"any" names no group or service/],
  ['[api:2, db]', /api:2 does not exist/],
  ['[migrate, db]', /a fault cannot target migrate, since it is a job/],
  ['[api, api:1]', /both sides have a member in common/],
  ['[nginx, db]', /nginx and db share no network/],
  ['[db, agent]', /agent has a `network_mode`/],
  ['agent', /agent has a `network_mode`/],
  ['mailer', /mailer shares no network with another container/],
  ['[api, db, nginx]', /two services such as \[api, db\]/],
  ['[api, 50%]', /two services such as \[api, db\]/],
])('refuses a partition of %s', async (target, message) => {
  expect(await mistakes(scenario(`partition: ${target}, heal_after: 5s`), {}, withCompose)).toMatch(message);
});

test('a system without Compose has no pairs', async () => {
  const said = await mistakes(scenario('partition: [node:0, node:1], heal_after: 5s'));
  expect(said).toContain('only groups and Compose services make a pair');
});

test('a partition may cut off the clients, but only in the direction in which they send', async () => {
  const cut = 'partition: node:0, clients: true, heal_after: 5s';
  expect((await load(scenario(cut), {}, withCompose)).scenario.faults[0]!.parameters).toEqual({ clients: true });
  expect(await mistakes(scenario(`${cut}, direction: out`), {}, withCompose)).toContain('use `direction: in`');
});
