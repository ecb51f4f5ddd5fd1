/** Rates of clients that each wait for their answer. */

export type Step = () => Promise<unknown>;

/** So many clients in a loop. */
export async function operationsPerSecond(seconds: number, clients: number, step: Step): Promise<number> {
  const begin = performance.now();
  const end = begin + seconds * 1000;
  let done = 0;
  const client = async () => {
    do {
      await step();
      done += 1;
    } while (performance.now() < end);
  };
  await Promise.all(Array.from({ length: clients }, client));
  return (done * 1000) / (performance.now() - begin);
}

export interface Turns {
  readonly rounds: number;
  /** Length of one turn. */
  readonly seconds: number;
  readonly signal: AbortSignal;
}

/**
 * One client at each side, in turns. The speed of a disk changes within seconds, and short turns give all sides the same of it. Every other round
 * goes backwards.
 * @returns for each side, its operations a second in each round
 */
export async function ratesInTurns(sides: readonly Step[], { rounds, seconds, signal }: Turns): Promise<number[][]> {
  const all = sides.map((step) => ({ step, rates: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    signal.throwIfAborted();
    for (const { step, rates } of round % 2 === 0 ? all : all.toReversed())
      rates.push(await operationsPerSecond(seconds, 1, step));
  }
  return all.map(({ rates }) => rates);
}
