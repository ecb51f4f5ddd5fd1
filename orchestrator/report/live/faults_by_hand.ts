/** The faults that `gameday fault` injects into a standing cluster. They are noted in a file, so that its page can show them. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson, textOrEmpty } from '../../../basics/or_undefined.ts';
import type { FaultRecord } from '../../model/record.ts';

/**
 * The name of the file, in the folder of the observers. Each line is one `Note`, so that several commands can append at
 * the same time.
 */
export const FAULTS_FILE = 'faults.ndjson';

/** An injection or a healing. A healing applies to the fault that was injected at `of`, or without it to all faults. */
type Note = { readonly fault: FaultRecord } | { readonly healedAt: number; readonly of?: number };

export function noteFault(directory: string, note: Note): void {
  try {
    appendFileSync(join(directory, FAULTS_FILE), `${JSON.stringify(note)}\n`);
  } catch {
    // A cluster without observers has no such folder, and a full disk must not keep a fault from being healed.
  }
}

export function faultsByHand(directory: string): FaultRecord[] {
  let faults: FaultRecord[] = [];
  const lines = textOrEmpty(join(directory, FAULTS_FILE)).split('\n');
  // A line may be empty or cut short.
  for (const note of lines.flatMap((line) => parseJson<Note>(line) ?? [])) {
    if ('fault' in note) {
      faults.push(note.fault);
      continue;
    }
    const isHealed = ({ injectedAt, healedAt }: FaultRecord) =>
      healedAt === undefined && (note.of === undefined || note.of === injectedAt);
    faults = faults.map((fault) => (isHealed(fault) ? { ...fault, healedAt: note.healedAt } : fault));
  }
  return faults;
}
