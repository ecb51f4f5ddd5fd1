/** A system of three groups, for tests. The parameter `set_up` chooses how the cluster is set up, or how that goes wrong. */
import type { Command, Connection, GroupPlace, NodePlace, Plan, System } from '../../../api/system.ts';

const urlOf = ({ host, ports }: NodePlace) => `http://${host}:${Object.values(ports)[0]}`;

async function ask(node: NodePlace, path: string): Promise<never> {
  const response = await fetch(`${urlOf(node)}/${path}`);
  if (!response.ok) throw new Error(`${node.group} ${node.index} is ${await response.text()}`);
  return response.json() as Promise<never>;
}

function start({ group, host, ports, dataDirectory }: GroupPlace, upstream?: NodePlace): Command {
  const place = [host, Object.values(ports)[0], dataDirectory];
  return [process.execPath, 'server.ts', group, ...place, ...(upstream ? [urlOf(upstream)] : [])];
}

function connect(node: GroupPlace): Connection {
  return {
    role: () => ask(node, 'ready').then(() => (node.group === 'primary' ? 'leader' : 'router')),
    write: (key, value) => ask(node, `write/${key}/${value}`),
    readAll: () => ask(node, 'all'),
  };
}

const run = (code: string) => [[process.execPath, '--eval', code]];
const SET_UPS: Record<string, (primary: NodePlace, plan: Plan) => readonly Command[] | Promise<unknown>> = {
  command: (primary) => run(`fetch('${urlOf(primary)}/set-up')`),
  driver: (primary) => ask(primary, 'set-up'),
  'command-fails': () => run('console.error("error: no slots"); process.exit(3)'),
  'command-hangs': () => run('console.log("waiting"); setInterval(() => {}, 1000)'),
  'driver-fails': (primary) => ask(primary, 'ready'),
  'driver-hangs': () => new Promise(() => console.log('waiting')),
  'async-commands': async () => run(''),
};

export default {
  version: 1,
  name: 'tiers',
  parameters: { set_up: 'command' },
  setUpWithinSeconds: Number(process.env.TIERS_SET_UP_SECONDS ?? 120),
  metrics: { path: '/metrics' },
  groups: {
    controller: {
      nodes: 3,
      ports: ['control'],
      start: (node) => start(node),
      setUpCluster: ({ groups }) => Promise.all(groups.controller!.map((node) => ask(node, 'set-up'))),
      takesLoad: false,
      connect: (node) => ({ role: () => ask(node, 'ready').then(() => (node.index === 1 ? 'leader' : 'follower')) }),
      sidecars: { agent: () => [process.execPath, '--eval', 'setInterval(() => {}, 1000)'] },
      metrics: { path: '/metrics' },
    },
    primary: { nodes: 1, ports: ['data'], start: (node, { groups }) => start(node, groups.controller![0]), connect },
    router: { nodes: 2, ports: ['http'], start: (node, { groups }) => start(node, groups.primary![0]), connect },
  },
  setUpCluster: (plan) => SET_UPS[plan.parameters.set_up!]!(plan.groups.primary![0], plan),
} satisfies System;
