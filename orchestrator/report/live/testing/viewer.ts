/** Reads a live page as its script does. */
import type { LiveState } from '../../../print/live_data.ts';

/** Yields each message of the page's event stream. The connection closes when the loop is left. */
export async function* messagesOf(url: string): AsyncGenerator<string> {
  const { body } = await fetch(`${url}events`);
  let rest = '';
  for await (const text of body!.pipeThrough(new TextDecoderStream())) {
    const parts = (rest + text).split('\n\n');
    rest = parts.pop()!;
    yield* parts;
  }
}

export async function nextState(url: string): Promise<LiveState> {
  for await (const message of messagesOf(url)) return JSON.parse(message.slice('data: '.length)) as LiveState;
  throw new Error(`${url} ended without a state`);
}
