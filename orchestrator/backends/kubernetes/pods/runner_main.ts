/** `runner_main.ts FOLDER`: waits for an order in the folder, loads, breaks and watches the nodes, and stays until its results are fetched. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { memoryLimitBytes } from '../../../../basics/memory_limit.ts';
import { until } from '../../../../basics/until.ts';
import { obtain } from '../../../../tools/obtain.ts';
import { RunDirectories } from '../../../context/directory.ts';
import type { RunEvent } from '../../../context/events.ts';
import { Journal } from '../../../context/journal.ts';
import { Systems } from '../../../inputs/manifest/systems.ts';
import { PROJECT_ROOT, projectVersion } from '../../../inputs/project.ts';
import { errorRecord, GamedayError } from '../../../model/error.ts';
import { RUN_FILES } from '../../../model/record.ts';
import { runLive, runRegistry } from '../../../run/index.ts';
import { Kubectl } from '../kubectl.ts';
import { inPods } from '../manifest.ts';
import { HEARTBEAT_MS, type Message, type Order, WORK } from '../order.ts';
import { serviceDomain } from './domain.ts';
import { podDriver } from './driver.ts';

const work = process.argv[2]!;
let number = 0;

// Process 1 has no default action for SIGTERM.
process.on('SIGTERM', () => process.exit(143));
setInterval(() => send({}), HEARTBEAT_MS);
await until(() => existsSync(join(work, WORK.order)), { withinMs: Number.POSITIVE_INFINITY, everyMs: 100 });
await runOrder(JSON.parse(readFileSync(join(work, WORK.order), 'utf8')) as Order);
// The message is repeated because the cluster keeps only the end of a log.
send({ isDone: true });
setInterval(() => send({ isDone: true }), HEARTBEAT_MS);

function send(message: Omit<Message, 'number'>): void {
  number += 1;
  console.log(JSON.stringify({ number, ...message }));
}

async function runOrder(order: Order): Promise<void> {
  const path = join(work, WORK.run);
  for (const folder of [RUN_FILES.logs, RUN_FILES.history]) mkdirSync(join(path, folder), { recursive: true });
  const runtime = {
    node: process.version,
    platform: `${process.platform}-${process.arch}`,
    cpus: availableParallelism(),
    memoryBytes: memoryLimitBytes(),
  };
  const journal = new Journal({ id: order.record.id, path }, { ...order.record, runtime });
  try {
    await runOnPods(order, journal);
  } catch (error) {
    journal.update({ error: errorRecord(error) });
  }
  journal.enter('done');
}

async function runOnPods({ record, mark, faultToken, remoteWrite }: Order, journal: Journal): Promise<void> {
  const { scenario, seed, manifestFile, gamedayVersion } = record;
  if (gamedayVersion !== projectVersion(PROJECT_ROOT))
    throw new GamedayError(
      'KUBERNETES',
      `the image has Gameday ${projectVersion(PROJECT_ROOT)}, and this is ${gamedayVersion}: build the image again`,
    );
  const root = join(work, WORK.root);
  const systems = await (manifestFile === undefined
    ? Systems.project(root)
    : Systems.file(basename(manifestFile), join(work, WORK.home)));
  // The runner need not obtain the manifest's tools, since the nodes' images have them.
  const manifest = { ...inPods(await systems.manifest(scenario.system)), tools: [] };
  const tools = await obtain(['k6', 'prometheus', 'kubectl']);
  journal.update({ tools: { k6: tools.get('k6')!.version, prometheus: tools.get('prometheus')!.version } });
  const kubectl = new Kubectl(tools.get('kubectl')!.path, undefined, record.kubernetes!.namespace);
  const emit = (event: RunEvent) => send({ event: event.type === 'fault' ? { ...event, at: Date.now() } : event });
  // Kubernetes may restart the node before any alert fires, so its loss makes the run inconclusive.
  const onLost = (name: string, how: string) => {
    journal.update({ inconclusive: [...journal.record.inconclusive, `${name} ${how}`] });
    emit({ type: 'nodeEnded', name, how });
  };
  const loaded = { scenario, manifest, home: systems.home, file: record.scenarioPath, warnings: [] };
  const options = {
    root,
    loaded,
    seed,
    remoteWrite,
    emit,
    directories: new RunDirectories(work),
    signal: new AbortController().signal,
  };
  const driver = podDriver({ kubectl, mark, faultToken, emit, onLost, domain: serviceDomain() });
  await runLive({ options, journal, registry: runRegistry(journal.directory), tools }, driver);
}
