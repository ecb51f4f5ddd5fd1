/** Nodes that are already running, at the addresses of `--targets` or of the manifest's `elsewhere`. */

import { Option } from 'commander';
import { mask } from '../../../basics/secrets/mask.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import { missingHooks } from '../../inputs/scenario/fault_support.ts';
import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { commaSeparated } from '../../model/flag_values.ts';
import type { Backend } from '../../run/index.ts';
import { connectElsewhere } from './cluster.ts';
import { shapeRefusal } from './network.ts';
import { atTargets } from './targets.ts';

export interface ElsewhereFlags {
  /** The base URLs of the nodes. */
  readonly targets?: readonly string[];
}

/** OTLP's own port may belong to the team's collector. */
const RECEIVER_PORT = 14_318;

export const elsewhere: Backend<ElsewhereFlags> = {
  name: 'elsewhere',
  description: "Uses nodes that are already running. The hooks in the manifest's `elsewhere` inject the faults.",
  abilities: {
    ...REAL_MEMBERS,
    ...each(['local', 'clients', 'drop'], true),
    logs: 'the logs stay where the nodes run: wait for `ready` or a role',
    parameters: 'Gameday does not start these nodes: set it where they start',
    ...each(
      ['freshClusters', 'versions'],
      'Gameday does not start these nodes: give the manifest `start` or `compose`',
    ),
    ...each(
      ['checkouts', 'adoption', 'sidecars', 'newMembers', 'newAddresses', 'faultEndpoints', 'calls'],
      'Gameday does not start these nodes: use the processes backend',
    ),
    ...each(
      ['files', 'disks', 'fullDisks'],
      'Gameday does not control the disks of these nodes: use `kill`, or the processes backend',
    ),
    ...each(
      ['delay', 'loss', 'rate', 'reset', 'stall'],
      'Gameday does not control this network, and hooks can only cut it: use `partition`, or the processes backend',
    ),
  },
  missingFields: (kind, manifest) =>
    (missingHooks(kind, manifest.elsewhere) ?? []).map((hook) => `\`elsewhere.${hook}\``),
  refusal: shapeRefusal,
  flags: {
    heading: 'On nodes that are already running:',
    options: () => [targetsOption()],
    choosing: ['--targets'],
    recorded: ({ targets }) => ({ targets: targets?.map(recordedTarget).join(',') }),
  },
  alsoChosenBy: 'processes',
  isDefaultFor: ({ manifest, scenario }) => manifest.start === undefined && scenario?.simulator === undefined,
  manifest: (manifest, { targets }) => (targets === undefined ? manifest : atTargets(manifest, targets)),
  async prepare({ manifest }) {
    if (manifest.elsewhere === undefined) {
      const lack = manifest.start === undefined ? '`start`' : '`elsewhere`';
      throw new GamedayError(
        'USAGE',
        `the manifest of ${manifest.name} has no ${lack}: give the addresses of running nodes, such as --targets http://10.0.0.1:2379, or set \`elsewhere\` in the manifest`,
      );
    }
    const { liveSource } = await import('../../run/index.ts');
    return liveSource({ tools: systemTools(manifest), start: connectElsewhere, receiverPort: RECEIVER_PORT });
  },
};

/** A URL without credentials stays as it is, also with an `@` in its path, so that the run can be repeated. */
function recordedTarget(target: string): string {
  const { username, password, href } = new URL(target);
  return username === '' && password === '' ? target : mask(href.replace(/\/+$/, ''), 'address');
}

export function targetsOption(): Option {
  return new Option(
    '--targets <urls>',
    'Use nodes that are already running, at these base URLs (comma-separated)',
  ).argParser(commaSeparated);
}
