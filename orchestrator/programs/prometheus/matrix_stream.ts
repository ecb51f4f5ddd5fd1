/** Reads the response to a range query series by series. Parsed at once, it takes ten times its size in memory. */

/** No string can hold this, since JSON escapes its quotes, and no set of labels, since their values are strings. */
const BETWEEN_SERIES = /,(?=\{"metric":\{)/;

/**
 * Hands over the JSON of each series between the first and the last, and returns that of the response without them. A
 * response of any other form is returned whole.
 */
export async function withoutInnerSeries(body: AsyncIterable<Uint8Array>, take: (json: string) => void) {
  const decoder = new TextDecoder();
  let head = '';
  let rest = '';
  for await (const chunk of body) {
    const parts = (rest + decoder.decode(chunk, { stream: true })).split(BETWEEN_SERIES);
    rest = parts.pop()!;
    for (const part of parts)
      if (head === '') head = `${part},`;
      else take(part);
  }
  return head + rest;
}
