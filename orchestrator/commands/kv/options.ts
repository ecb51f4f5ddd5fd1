/** Flags that `gameday` and `bombarder` share. */
import { Option } from 'commander';
import { secondsFrom } from './flags.ts';

export function intervalOption(): Option {
  return new Option('--interval <seconds>', 'Time between updates').argParser(secondsFrom(0.2, 3600)).default(1);
}
