/** `cluster start`, `stop` and `status`. */

import { relative } from 'node:path';
import { columns, EXIT, type ExitCode, GamedayError, note, print, printJson } from '../../../orchestrator/index.ts';
import type { NodeStatus, RaftHealth } from '../api.ts';
import type { BombarderContext } from './context.ts';
import { openOwnCluster, storePort } from './data_directory.ts';
import { NodeClient } from './node_client.ts';

/** Returns the URLs that `--nodes` gave, or else those of the data directory. */
export async function chooseNodes(context: BombarderContext, urls: readonly string[] | undefined) {
  return urls ?? (await openOwnCluster(context)).nodes.map(({ url }) => url);
}

export async function startCommand(
  context: BombarderContext,
  flags: { readonly port?: number; readonly replace?: number; readonly json: boolean },
): Promise<ExitCode> {
  const { replace } = flags;
  const cluster = await openOwnCluster(context, flags.port);
  if (replace !== undefined && !cluster.stopped().some(({ index }) => index === replace))
    throw new GamedayError('NODE_RUNS', `node ${replace} is running, so it cannot be replaced`);
  await cluster.refuseTakenPorts((port) => `bombarder cluster start --port ${port}`);
  storePort(context.dataDirectory, cluster.nodes[0]!.place.ports.http!);
  const failures: string[] = [];
  const onMissing = (node: number, reason: string) =>
    failures.push(`${reason}\nif its data is damaged, replace it with \`bombarder cluster start --replace ${node}\``);
  const started = await cluster.startStopped({ signal: context.signals.signal, onMissing }, replace);
  for (const failure of failures) note(context, failure);
  const code = failures.length === 0 ? EXIT.pass : EXIT.couldNotRun;
  const urls = cluster.nodes.map(({ url }) => url);
  const rows = await askUntilHealthy(urls, context.signals.signal);
  if (flags.json) {
    printJson(context, { started, data_directory: context.dataDirectory, nodes: rows.map(statusDocument) });
    return code;
  }
  print(context, statusTable(context, rows));
  const directory = relative(context.workingDirectory, context.dataDirectory) || '.';
  const alreadyRunning = cluster.nodes.length - started.length - failures.length;
  const how =
    alreadyRunning === 0
      ? ''
      : started.length === 0
        ? 'it was already running; '
        : `${alreadyRunning} were already running; `;
  note(context, `\n${how}data and logs are in ${directory}/`);
  note(context, `next   npx bombarder flood --count 100 --concurrency 10\n       npx bombarder watch`);
  note(context, `stop   npx bombarder cluster stop`);
  return code;
}

export async function stopCommand(context: BombarderContext, flags: { readonly json: boolean }): Promise<ExitCode> {
  const cluster = await openOwnCluster(context);
  const ended = await cluster.stop();
  if (flags.json) printJson(context, { ended: ended.map(({ index, pid }) => ({ node: index, pid })) });
  else if (ended.length === 0) print(context, `nothing was running in ${context.dataDirectory}`);
  for (const { index, pid } of flags.json ? [] : ended) print(context, `stopped node ${index} (process ${pid})`);
  // A process on these ports with other data is not part of this cluster: report it, and leave it running.
  for (const sentence of await cluster.describeTakenPorts())
    note(context, `not stopped, since it does not use ${context.dataDirectory}: ${sentence}`);
  return EXIT.pass;
}

export async function statusCommand(
  context: BombarderContext,
  flags: { readonly nodes?: readonly string[]; readonly json: boolean },
): Promise<ExitCode> {
  const rows = await askNodes(await chooseNodes(context, flags.nodes));
  const silent = rows.every(({ status }) => status === undefined);
  if (flags.json) printJson(context, { nodes: rows.map(statusDocument) });
  else print(context, statusTable(context, rows));
  if (silent) note(context, 'no node answers: run `bombarder cluster start`');
  return silent ? EXIT.couldNotRun : EXIT.pass;
}

interface NodeAnswers {
  readonly url: string;
  readonly status: NodeStatus | undefined;
  readonly health: RaftHealth | undefined;
}

async function askNodes(urls: readonly string[]): Promise<NodeAnswers[]> {
  return Promise.all(
    urls.map(async (url) => {
      const client = new NodeClient(url);
      const [status, health] = await Promise.all([client.status(), client.health()]);
      return { url, status, health };
    }),
  );
}

/** Waits up to two seconds for all nodes to be healthy, since they may not have heard from each other yet. */
async function askUntilHealthy(urls: readonly string[], signal: AbortSignal): Promise<NodeAnswers[]> {
  const deadline = performance.now() + 2000;
  for (;;) {
    const rows = await askNodes(urls);
    const healthy = rows.every(({ health }) => health?.status === 'healthy');
    if (healthy || signal.aborted || performance.now() > deadline) return rows;
  }
}

function statusDocument({ url, status, health }: NodeAnswers) {
  if (status === undefined) return { url, reachable: false };
  const { node_id, role, term, entries, commit_index, applied_index, state_hash } = status;
  const answer = { node: node_id, url, reachable: true, health: health?.status ?? null, role, term };
  return { ...answer, entries, commit_index, applied_index, state_hash };
}

function statusTable(context: BombarderContext, rows: readonly NodeAnswers[]): string {
  const { outColors } = context.terminal;
  const head = ['node', 'address', 'health', 'role', 'term', 'entries', 'applied', 'state hash'];
  const body = rows.map(({ url, status, health }) => {
    const { host } = new URL(url);
    if (status === undefined) return ['–', host, 'unreachable', '–', '–', '–', '–', '–'];
    const { node_id, role, term, entries, applied_index, state_hash } = status;
    const numbers = [term, entries, applied_index].map(String);
    return [String(node_id), host, health?.status ?? 'unknown', role, ...numbers, state_hash];
  });
  return columns([head, ...body], (cell, column, row) => {
    if (row === 0) return outColors.dim(cell);
    if (column !== 2) return cell;
    const paint = { healthy: outColors.green, unreachable: outColors.red }[cell.trim()] ?? outColors.yellow;
    return paint(cell);
  });
}
