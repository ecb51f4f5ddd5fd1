/** Checks that an operation sent five times is counted once. */
import { readLoadInput } from '../lib/environment.ts';
import { loadOptions } from '../lib/options.ts';
import { CounterUser } from './user.ts';

const input = readLoadInput(__ENV, { count: 200, concurrency: 5 });
export const options = loadOptions(input);

const user = new CounterUser(input, __VU);

export function setup(): void {
  user.begin();
}

export default function operation(): void {
  user.iterate(() => user.addRepeatedly());
}
