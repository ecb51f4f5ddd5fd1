/**
 * A k6 that is stopped drops the operations under way, although the system may still execute them. The history has announced each
 * write (`loadtests/lib/history.ts`), so they can be added to it with an unknown outcome.
 */
import { createReadStream } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';

const LINE = /^\{"(begun":\{"process|process|noEffect)":(\d+)/;

/** Adds the writes that were under way to their files. Resolves with false if a script has not announced all its writes. */
export async function closeHistories(files: readonly string[], signal: AbortSignal): Promise<boolean> {
  for (const file of files) {
    // The checkers report a file that cannot be read.
    const open = await openOperations(file, signal).catch(() => void signal.throwIfAborted());
    if (open === undefined || open.some((each) => !('operation' in each))) return false;
    await appendFile(
      file,
      open.map((each) => `${JSON.stringify({ ...each, end: null, outcome: 'unknown' })}\n`).join(''),
    );
  }
  return true;
}

async function openOperations(file: string, signal: AbortSignal): Promise<object[] | undefined> {
  const byProcess = new Map<string, string>();
  const abandoned: string[] = [];
  let announces = false;
  for await (const line of createInterface({ input: createReadStream(file, { signal }) })) {
    if (line.startsWith('{"header":')) announces = line.includes('"announces":true');
    const [, kind, process] = LINE.exec(line) ?? [];
    if (kind === undefined || process === undefined) continue;
    const before = byProcess.get(process);
    byProcess.delete(process);
    if (!kind.startsWith('begun')) continue;
    // An exception in the script leaves a write open too.
    if (before !== undefined) abandoned.push(before);
    byProcess.set(process, line);
  }
  if (!announces) return undefined;
  return [...abandoned, ...byProcess.values()].map((line) => (JSON.parse(line) as { begun: object }).begun);
}
