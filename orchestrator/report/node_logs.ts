/** Reads the last log lines of the nodes that a failing criterion points to. */
import { open } from 'node:fs/promises';
import path from 'node:path';
import { printable, withoutColors } from '../../basics/printable.ts';
import type { CriterionResult, RunRecord } from '../model/index.ts';
import { type NodeLog, runEnd, sortedCriteria } from './input.ts';

/** The most nodes, and lines for each node, that a report shows. */
const NODES_MAX = 3;
const LINES_MAX = 8;
/** The bytes read from the end of a log. Some nodes log every request. */
const TAIL_MAX = 256 * 1024;
const LINE_LENGTH_MAX = 400;

/**
 * The nodes that a criterion points to: by the alert's labels, else by a checker's finding (the violating operations, or the states that
 * differ), else by the faults in force.
 */
function implicatedNodes(criterion: CriterionResult, { nodes, faults, checkers }: RunRecord): readonly number[] {
  const { firing, provenBy, faultsActive, expr } = criterion;
  // A node may have fired thousands of times.
  const places = new Map(firing.map(({ labels: { node, instance } }) => [`${node} ${instance}`, { node, instance }]));
  const labelled = [...places.values()].flatMap(({ node, instance }) =>
    nodes.filter(
      ({ index, url, target }) =>
        node === `${index}` || url.endsWith(`//${instance}`) || (target !== undefined && target.instance === instance),
    ),
  );
  if (labelled.length > 0) return labelled.map(({ index }) => index);
  if (provenBy !== undefined) return provenBy.nodes;
  if (firing.length > 0 && expr.includes('checker="states"')) return checkers?.states?.odd ?? [];
  const active = firing.length === 0 ? [] : faults.filter(({ name }) => faultsActive.includes(name));
  return active.flatMap(({ node, nodes: several = [] }) => (node === undefined ? several : [node]));
}

export async function readNodeLogs(record: RunRecord, runDirectory: string): Promise<NodeLog[]> {
  const failed = sortedCriteria(record).filter(({ result }) => result === 'fail');
  const wanted = [...new Set(failed.flatMap((criterion) => implicatedNodes(criterion, record)))].slice(0, NODES_MAX);
  // Lines logged during the shutdown explain nothing.
  const until = record.phases.find(({ name }) => name === 'stopping')?.from ?? runEnd(record);
  const logs = wanted.map(async (node) => {
    const file = record.nodes.find(({ index }) => index === node)?.log;
    const text = file === undefined ? '' : await readTail(path.join(runDirectory, file));
    const lines = withoutColors(text)
      .split(/[\r\n]/)
      .filter((line) => line.trim() !== '' && !(lineTime(line) >= until));
    return { node, file: file ?? '', lines: lines.slice(-LINES_MAX).map(formatLine) };
  });
  return (await Promise.all(logs)).filter(({ lines }) => lines.length > 0);
}

/** Returns the end of a file, or an empty string if it cannot be opened. */
async function readTail(file: string): Promise<string> {
  const handle = await open(file).catch(() => null);
  if (handle === null) return '';
  try {
    const { size } = await handle.stat();
    const from = Math.max(0, size - TAIL_MAX);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(size - from), 0, size - from, from);
    const text = buffer.toString('utf8', 0, bytesRead);
    return from === 0 ? text : text.slice(text.indexOf('\n') + 1);
  } finally {
    await handle.close();
  }
}

type Fields = Readonly<Record<string, unknown>>;

function parseFields(line: string): Fields | null {
  if (!line.startsWith('{')) return null;
  try {
    return JSON.parse(line) as Fields;
  } catch {
    return null;
  }
}

/** The time of a log line in epoch milliseconds; NaN if it has none. */
function lineTime(line: string): number {
  const { time, timestamp, ts } = parseFields(line) ?? {};
  const said =
    time ?? timestamp ?? ts ?? /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.,\d]*(?:Z|[+-]\d\d:?\d\d)?/.exec(line)?.[0];
  if (typeof said === 'number') return said < 1e11 ? said * 1000 : said;
  return typeof said === 'string' ? Date.parse(said.replace(',', '.')) : Number.NaN;
}

/** Fields that are shown separately, or are the same in every line of a node. */
const COMMON_FIELDS = new Set(['level', 'time', 'msg', 'message', 'node', 'system', 'pid', 'hostname']);

/** Formats a JSON log line as `08:26:57.389 error the state differs  peer=2`. Other lines are only shortened. */
function formatLine(line: string): string {
  const fields = parseFields(line);
  const message = fields?.msg ?? fields?.message;
  if (fields === null || typeof message !== 'string') return shortened(line);
  const time = lineTime(line);
  const rest = Object.entries(fields)
    .filter(([name]) => !COMMON_FIELDS.has(name))
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`);
  const clock = Number.isNaN(time) ? [] : [new Date(time).toISOString().slice(11, 23)];
  const level = typeof fields.level === 'string' ? [fields.level] : [];
  return shortened([...clock, ...level, message, ...(rest.length === 0 ? [] : [` ${rest.join(' ')}`])].join(' '));
}

/** The fields of a JSON line can hold colours, too. */
function shortened(text: string): string {
  const line = printable(withoutColors(text));
  return line.length <= LINE_LENGTH_MAX ? line : `${line.slice(0, LINE_LENGTH_MAX)}…`;
}
