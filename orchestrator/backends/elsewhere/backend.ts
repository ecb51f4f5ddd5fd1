/** Nodes that are already running, at the addresses of `--targets` or of the manifest's `elsewhere`. */

import { Option } from 'commander';
import { mask } from '../../../basics/secrets/mask.ts';
import { GamedayError } from '../../model/error.ts';
import { FAULT_KINDS, FAULTS } from '../../model/fault_kinds.ts';
import { commaSeparated } from '../../model/flag_values.ts';
import { type Backend, LIVE_FEATURES, liveSource } from '../../run/index.ts';
import { hookDriver } from './source.ts';
import { atTargets } from './targets.ts';

export interface ElsewhereFlags {
  /** The base URLs of the nodes. */
  readonly targets?: readonly string[];
}

export const elsewhere: Backend<ElsewhereFlags> = {
  name: 'elsewhere',
  description: "Uses nodes that are already running. The hooks in the manifest's `elsewhere` inject the faults.",
  features: LIVE_FEATURES,
  faults: [...FAULT_KINDS.filter((kind) => FAULTS[kind].hooks !== undefined), 'operate', 'silence'],
  flags: {
    heading: 'On nodes that are already running:',
    options: () => [targetsOption()],
    choosing: ['--targets'],
    recorded: ({ targets }) => ({ targets: targets?.map(recordedTarget).join(',') }),
  },
  alsoChosenBy: 'processes',
  isDefaultFor: ({ manifest, scenario }) => manifest.start === undefined && scenario.simulator === undefined,
  manifest: (manifest, { targets }) => (targets === undefined ? manifest : atTargets(manifest, targets)),
  prepare({ manifest }) {
    if (manifest.elsewhere === undefined) {
      const lack = manifest.start === undefined ? '`start`' : '`elsewhere`';
      throw new GamedayError(
        'USAGE',
        `the manifest of ${manifest.name} has no ${lack}: give the addresses of running nodes, such as --targets http://10.0.0.1:2379, or set \`elsewhere\` in the manifest`,
      );
    }
    return liveSource(hookDriver(manifest));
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
