/** The arguments and flags of `history check`. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { CHOICES, canonicalEdn, DEFAULTS, type JepsenOptions } from '../../../checkers/jepsen/index.ts';
import { commaSeparated, integerFrom } from '../../model/flag_values.ts';
import { secondsFrom } from '../cli/duration_flags.ts';

export interface CheckFlags extends JepsenOptions {
  /** The time for each file, in seconds. */
  readonly timeLimit: number;
  /** The memory for each file, in megabytes. */
  readonly memoryLimit: number;
  readonly json: boolean;
}

export const MEGABYTE = 1 << 20;
const TIME_LIMIT_SECONDS = DEFAULTS.timeLimitMs / 1000;
const MEMORY_LIMIT_MEGABYTES = DEFAULTS.memoryLimitBytes / MEGABYTE;
const DAY_SECONDS = 86_400;

/** The settings have no defaults here, since an exported run brings its own. */
export function withCheckFlags(command: Command): Command {
  const choice = (flags: string, name: keyof typeof CHOICES & keyof typeof DEFAULTS, text: string, unless = '') =>
    new Option(flags, `${text} (default: ${DEFAULTS[name]}${unless})`).choices(CHOICES[name]);
  return command
    .argument(
      '<file...>',
      'History in EDN, JSON or log lines, optionally gzipped; a Jepsen store folder; or "-" for stdin',
    )
    .addOption(modelOption())
    .addOption(
      new Option('--keys <kind>', 'Whether each value is [key value] (default: detected)').choices(CHOICES.keys),
    )
    .addOption(new Option('--order <source>', 'How to order entries if :time goes backwards').choices(CHOICES.order))
    .addOption(
      choice(
        '--isolation <level>',
        'isolation',
        'For list-append: the promised isolation level',
        '; serializable without invocations',
      ),
    )
    .option(
      '--initial <value>',
      `For registers and counters: the initial value, in EDN (default: ${DEFAULTS.initial}, or 0)`,
      ednValue,
    )
    .addOption(
      choice(
        '--failed-cas <meaning>',
        'failedCas',
        'For registers: what a failed :cas without an error means',
        "; mismatch in a log like Porcupine's",
      ),
    )
    .addOption(choice('--nil-read <meaning>', 'nilRead', 'For registers: what a nil read means'))
    .option('--linearizable', 'For set-full and broadcast: forbid stale reads')
    .addOption(choice('--delivery <promise>', 'delivery', 'For queue: how often a message may be delivered'))
    .option('--ordered', 'For queue: messages must keep their order')
    .option('--drained', 'For queue: assume it was drained at the end, even without :drain')
    .option('--total-amount <amount>', 'For bank: the total of all accounts', integerFrom(0))
    .addOption(
      new Option('--negative-balances <rule>', 'For bank: whether a balance may be below 0').choices(
        CHOICES.negativeBalances,
      ),
    )
    .option('--accounts <names>', 'For bank: all accounts, separated by commas', commaSeparated)
    .option('--ignore <functions>', 'Leave out the operations with these :f, separated by commas', commaSeparated)
    .option('--time-limit <seconds>', 'Timeout for each file', secondsFrom(0.1, DAY_SECONDS), TIME_LIMIT_SECONDS)
    .option('--memory-limit <megabytes>', 'Memory limit for each file', integerFrom(16), MEMORY_LIMIT_MEGABYTES)
    .option('--json', 'Print JSON', false);
}

function modelOption(): Option {
  const option = new Option('--model <name>', 'Data model to check against (default: detected)').choices(CHOICES.model);
  return option.argParser((name) => {
    if (CHOICES.model.some((model) => model === name)) return name;
    throw new InvalidArgumentError(`Gameday has no model ${name}. Allowed choices are ${CHOICES.model.join(', ')}.`);
  });
}

function ednValue(text: string): string {
  const value = canonicalEdn(text);
  if (value === undefined) throw new InvalidArgumentError('Expected one value in EDN, such as 0 or \'"text"\'.');
  return value;
}
