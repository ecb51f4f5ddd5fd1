/** The flags and help of `bench`. */
import { type Command, InvalidArgumentError } from 'commander';
import { commaSeparated, integerFrom } from '../model/flag_values.ts';
import { type Cli, JSON_ONLY, lazyAction } from './cli/flags.ts';
import { examples } from './cli/help.ts';

const JOBS_MAX = 256;
/** A day. */
const MINUTES_MAX = 1440;

export function declareBench(command: Command, cli: Cli): void {
  command
    .argument('[name]', 'Name of the benchmark (default: list them)')
    .option('--only <metrics>', 'Measure only these metrics (comma-separated)', commaSeparated)
    .option('--pairs <number>', 'Number of pairs of measurements; the result is their median', integerFrom(1))
    .option('--seconds <number>', 'Length of each measurement', integerFrom(1))
    .option('--seeds <number>', 'Number of simulated or searched seeds', integerFrom(1))
    .option('--profile <directory>', 'Write CPU profiles of the nodes to this directory instead of measuring')
    .option('--against <directory>', 'For "commands" and "search": another checkout of Gameday to compare with')
    .option('--half <names>', 'For "search": some of tuning, unseen, known, new (default: all but new)', commaSeparated)
    .option('--bugs <ids>', 'For "search": only these bugs', commaSeparated)
    .option('--contenders <names>', 'For "search": some of current, old, random (default: all)', commaSeparated)
    .option('--minutes <number>', 'For "search": minutes per search (default: 5, or 30 with --mended)', minutes)
    .option('--jobs <count>', 'For "search": number of parallel searches (default: 1)', integerFrom(1, JOBS_MAX))
    .option('--mended', 'For "search": search the fixed versions, where any finding fails')
    .option('--titles', 'For "search": print what each bug is')
    .option('--results <file>', 'For "search": results file to continue (default: .gameday/bench/search.ndjson)')
    .option('--report', 'For "search": print the results in that file without searching')
    .option('--json', JSON_ONLY, false)
    .addHelpText(
      'after',
      examples(
        'gameday bench kv --json',
        'gameday bench kv --only writes_per_second --pairs 3',
        'gameday bench search --half known --seeds 3',
      ),
    )
    .action(lazyAction(cli, async () => (await import('./bench.ts')).benchCommand));
}

function minutes(text: string): number {
  const value = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && value > 0 && value <= MINUTES_MAX) return value;
  throw new InvalidArgumentError(`Expected a number above 0 and up to ${MINUTES_MAX}, such as 5 or 0.5.`);
}
