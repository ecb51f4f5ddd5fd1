/** Reads a file while another process writes it. */
import { closeSync, createReadStream, existsSync, fstatSync, openSync, readSync } from 'node:fs';

/**
 * Passes on each whole line from a byte position on, and returns the position after the last one. A file that does not exist has
 * no lines.
 */
export async function readNewLines(file: string, start: number, take: (line: string) => void): Promise<number> {
  if (!existsSync(file)) return start;
  let position = start;
  let unfinished: Buffer[] = [];
  for await (const chunk of createReadStream(file, { start }) as AsyncIterable<Buffer>) {
    const end = chunk.lastIndexOf('\n') + 1;
    if (end > 0) {
      const lines = Buffer.concat([...unfinished, chunk.subarray(0, end)]);
      for (const line of lines.toString('utf8', 0, lines.length - 1).split('\n')) take(line);
      position += lines.length;
      unfinished = [];
    }
    unfinished.push(chunk.subarray(end));
  }
  return position;
}

export function readFrom(file: string, position: number, bytesMax = Number.POSITIVE_INFINITY): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.allocUnsafe(Math.min(bytesMax, Math.max(0, fstatSync(descriptor).size - position)));
    return bytes.subarray(0, readSync(descriptor, bytes, { position }));
  } finally {
    closeSync(descriptor);
  }
}
