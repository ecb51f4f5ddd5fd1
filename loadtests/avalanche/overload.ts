/** Like `transactions.ts`, but each is sent once: with retries, an overload would be several times the rate of the scenario. */

import { readLoadInput } from '../lib/environment.ts';
import { loadOptions } from '../lib/options.ts';
import { highestRate, openModel } from '../profiles.ts';
import { signedTransactions } from './client.ts';
import { AvalancheUser } from './user.ts';

/** A refusal frees its user at once, so far fewer are busy than the deadline allows. Each one costs k6 memory, and the nodes a connection. */
const USERS = { min: 1000, seconds: 0.75 };

const input = readLoadInput(__ENV);
export const options = loadOptions(input);
if (input.closed === undefined) {
  const scenario = openModel(input);
  const users = Math.max(USERS.min, Math.ceil(USERS.seconds * highestRate(input)));
  options.scenarios = { [input.profile]: { ...scenario, preAllocatedVUs: Math.min(scenario.preAllocatedVUs, users) } };
}

const transactions = signedTransactions('AVALANCHE_TRANSACTIONS');
const user = new AvalancheUser(input, __VU);

export function setup(): void {
  user.begin();
}

export default function operation(): void {
  user.iterate(() => user.spendOnce(transactions));
}
