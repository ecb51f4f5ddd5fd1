/** Rates of clients that each wait for their answer. */

/** So many clients in a loop. */
export async function operationsPerSecond(
  seconds: number,
  clients: number,
  step: () => Promise<unknown>,
): Promise<number> {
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
