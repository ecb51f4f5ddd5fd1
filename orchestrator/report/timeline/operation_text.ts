/** Describes the operation of a dot: `Client 7 at node 1: write k12 = a (ok)`. */
import { printableLine } from '../../../basics/printable.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import type { Operation } from '../../../checkers/index.ts';
import type { Timing } from '../../inputs/history/timings.ts';
import type { MarkedOperation } from '../marked_operations.ts';

const VALUE_LENGTH_MAX = 80;
const REASON_LENGTH_MAX = 500;

const OUTCOME_TEXTS = {
  ok: 'ok',
  absent: 'not found',
  refused: 'refused',
  failed: 'failed',
  unknown: 'not acknowledged, may have taken effect',
};

export function operationText(timing: Partial<Timing>, finding?: MarkedOperation): string {
  const { operation } = timing;
  const { process, node, outcome } = operation ?? timing;
  const who = process === undefined ? 'A client' : `Client ${process}`;
  const where = node === undefined || node < 0 ? '' : ` at node ${node}`;
  const text = `${who}${where}: ${operation === undefined ? timing.kind : request(operation)} (${OUTCOME_TEXTS[outcome!]})`;
  return (
    printableLine(text) +
    (finding === undefined ? '' : `\n${finding.what}: ${printableLine(short(finding.reason, REASON_LENGTH_MAX))}`)
  );
}

function request({ operation, key, value, expected, steps }: Operation): string {
  if (Array.isArray(steps)) {
    const texts = steps.map(([kind, list, what]) =>
      kind === 'read' ? `read ${list} → [${short(what ?? '?')}]` : `append ${what} to ${list}`,
    );
    return `transaction: ${short(texts.join('; '), REASON_LENGTH_MAX)}`;
  }
  const entry = short(key ?? 'a new entry');
  if (operation === 'compare_and_set') return `set ${entry} from ${short(expected)} to ${short(value)}`;
  if (operation === 'clear') return `delete ${entry}`;
  if (value === null) return `${operation} ${entry}`;
  if (operation === 'transfer') return `transfer ${short(value)}`;
  if (operation === 'add' || operation === 'append') return `${operation} ${short(value)} to ${entry}`;
  if (operation === 'read' || operation === 'take') return `${operation} ${entry} → ${short(value)}`;
  return `write ${entry} = ${short(value)}`;
}

function short(value: unknown, lengthMax = VALUE_LENGTH_MAX): string {
  const text = String(value);
  return text.length > lengthMax ? `${mask(text).slice(0, lengthMax)}…` : text;
}
