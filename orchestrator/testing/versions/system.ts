/** The system `tiers`, for tests of upgrades. Its parameters reach different groups in different ways, or none. */
import type { Command, GroupPlace, Plan, System } from '../../../api/system.ts';
import tiers from '../tiers/system.ts';

const { controller, primary, router } = tiers.groups;
const inTiers = (word: string | number | undefined) => (word === 'server.ts' ? '../tiers/server.ts' : word);

/** Runs `version.ts` before the server, with the version in a file. */
function versioned(command: Command, { parameters }: Plan, { dataDirectory }: GroupPlace): Command {
  const [node, ...words] = command as readonly string[];
  const files = { version: parameters.version!, state: '', [`only-in-${parameters.version}`]: '' };
  return {
    command: [node, '--import', './version.ts', ...words.map(inTiers)],
    environment: { DATA: dataDirectory },
    files,
  };
}

export default {
  ...tiers,
  name: 'versions',
  parameters: { ...tiers.parameters, version: '1.9', agent: 'old', unused: 'one', nats: 'none' },
  programs: ({ nats }) => (nats === 'none' ? [] : [`go:github.com/nats-io/nats-server/v2@v${nats}`]),
  groups: {
    controller: {
      ...controller,
      nodes: 2,
      start: (node) => (controller.start(node) as readonly string[]).map(inTiers),
      sidecars: {
        agent: (_, { parameters }) => ({
          command: [process.execPath, '--eval', 'console.log(process.env.AGENT); setInterval(() => {}, 1000)'],
          environment: { AGENT: parameters.agent },
        }),
      },
    },
    primary: { ...primary, start: (node, plan) => versioned(primary.start(node, plan), plan, node) },
    router: { ...router, nodes: 1, start: (node, plan) => versioned(router.start(node, plan), plan, node) },
  },
} satisfies System;
