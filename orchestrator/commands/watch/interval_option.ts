/** The flag `--interval` of `gameday watch` and `bombarder watch`. */
import { Option } from 'commander';
import { secondsFrom } from '../cli/duration_flags.ts';

export function intervalOption(): Option {
  return new Option('--interval <seconds>', 'Time between updates').argParser(secondsFrom(0.2, 3600)).default(1);
}
