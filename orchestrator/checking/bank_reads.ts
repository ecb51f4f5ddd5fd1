/** The final reads of the model `bank`: the balances of every account that the load has opened. */
import { type ExpectedBank, expectedBanks } from '../../checkers/index.ts';
import { callAtBridge } from '../programs/bridge_api.ts';
import { watchEntries } from './entry_reads.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import type { FinalState } from './final_reads.ts';
import { type LeaderReadsOptions, readAtLeader, readRunning, rolesAtBridge } from './leader_reads.ts';

const READ_MS = 10_000;
const ATTEMPTS_MAX = 5;

/** If the deciding nodes differ, the one with the fewest wrong accounts counts. */
export async function readBanks(input: FinalReaderInput): Promise<FinalReads> {
  const { checkers, nodes, history, signal } = input;
  const banks = expectedBanks(history);
  const countWrong = (state: FinalState) => banks.reduce((sum, bank) => sum + bank.countWrong(state), 0);
  const options: LeaderReadsOptions = {
    ...input,
    checkers: { ...checkers, readAll: (url, limited) => balancesAt(url, banks, limited) },
    known: banks.flatMap(({ accounts }) => accounts).length,
    select: (entries) => entries,
    roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, signal),
    lacksWrites: (state) => countWrong(state) > 0,
  };
  const watch = watchEntries(() => readRunning(options), input);
  const { states, text } = await readAtLeader({ ...options, onPoll: (poll) => watch.note(poll) });
  const wrong = states.map(countWrong);
  const least = Math.min(...wrong);
  if (least === 0 && wrong.some((count) => count > 0))
    throw new Error(
      `the balances match the transfers at one node but not at another, and it is unknown whose data will survive (${text})`,
    );
  const state = states[wrong.indexOf(least)]!;
  return { operations: banks.map((bank) => bank.toRead(state)), text, watch: banks.length > 0 ? watch : undefined };
}

async function* balancesAt(url: string, banks: readonly ExpectedBank[], signal: AbortSignal) {
  for (const { accounts } of banks)
    for (const [key, balance] of Object.entries(await readTogether(url, accounts, signal)))
      if (balance !== null) yield { key, value: String(balance) };
}

async function readTogether(url: string, accounts: readonly string[], signal: AbortSignal) {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const answer = await callAtBridge(url, 'readBalances', [accounts], { timeoutMs: READ_MS, signal });
    if (answer !== 'aborted') return answer;
  }
  throw new Error(`\`readBalances\` was aborted ${ATTEMPTS_MAX} times`);
}
