/**
 * The load: each virtual user writes its own keys and reads them back. It reads from another node or, with the model
 * `replicated`, from the node that acknowledged the write.
 */
import { readLoadInput } from '../.gameday/k6/environment.ts';
import { loadOptions } from '../.gameday/k6/options.ts';
import { RegisterUser } from '../.gameday/k6/register.ts';
import { client } from './client.ts';

const input = readLoadInput(__ENV);
export const options = loadOptions(input);

// k6 runs this module once for each virtual user, and for setup().
const user = new RegisterUser(input, __VU, client);

export function setup(): void {
  user.begin();
}

export default function operation(): void {
  user.operate();
}
