/** Like `Promise.all(inputs.map(work))`, but with at most `atOnce` calls under way. They begin in the order of the inputs. */
export async function mapConcurrently<In, Out>(
  inputs: readonly In[],
  atOnce: number,
  work: (input: In) => Promise<Out>,
): Promise<Out[]> {
  const outputs = new Array<Out>(inputs.length);
  const queue = inputs.entries();
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (const [index, input] of queue) outputs[index] = await work(input);
    }),
  );
  return outputs;
}
