/** `runner_main.ts FOLDER`: waits for an order in the folder, loads, breaks and watches the nodes, and stays until its results are fetched. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { pathToFileURL } from 'node:url';
import { memoryLimitBytes } from '../../../../basics/memory_limit.ts';
import { knownSecrets } from '../../../../basics/secrets/mask.ts';
import { until } from '../../../../basics/until.ts';
import { obtain } from '../../../../tools/obtain.ts';
import { RunDirectories } from '../../../context/directory.ts';
import { Journal } from '../../../context/journal.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { forWorkloads } from '../../../inputs/manifest/connected.ts';
import { Systems } from '../../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import { withWorkloadCheckers } from '../../../inputs/scenario/workload.ts';
import { learnObjects } from '../../../inputs/secrets/kubernetes.ts';
import { errorRecord } from '../../../model/error.ts';
import { RUN_FILES } from '../../../model/record.ts';
import { runLive, runRegistry, type Visitor } from '../../../run/index.ts';
import { inChart, inPods } from '../manifest.ts';
import { type Order, WORK } from '../order.ts';
import { serveCopy } from '../seal/in_runner.ts';
import { Api } from './api.ts';
import { podDriver } from './driver.ts';
import { LinkServer } from './link_server.ts';
import { PodRoster } from './pod_roster.ts';
import { Watched } from './watched.ts';

const work = process.argv[2]!;

// Process 1 has no default action for SIGTERM.
process.on('SIGTERM', () => process.exit(143));
process.env.PATH = [join(work, WORK.programs), process.env.PATH].join(delimiter);
// The image of Node has no certificates for k6 and Prometheus.
process.env.SSL_CERT_FILE ??= join(work, 'certificates.pem');
writeFileSync(join(work, 'certificates.pem'), rootCertificates.join('\n'));
const api = new Api();
const roster = new PodRoster(api, await Watched.open(api, 'pods', new AbortController().signal));
const seal = serveCopy(work, api, roster.pods);
await until(() => existsSync(join(work, WORK.order)), { withinMs: Number.POSITIVE_INFINITY, everyMs: 100 });
await runOrder(JSON.parse(readFileSync(join(work, WORK.order), 'utf8')) as Order);
seal.finish();
console.log(`the run is over, and its results are in ${join(work, WORK.run)}`);

async function runOrder(order: Order): Promise<void> {
  const { record, variables, secret, faultToken, remoteWrite } = order;
  const path = join(work, WORK.run);
  for (const folder of [RUN_FILES.logs, RUN_FILES.history]) mkdirSync(join(path, folder), { recursive: true });
  for (const [name, value] of Object.entries(variables)) process.env[name] ??= value;
  knownSecrets().learnVariables({ ...variables, GAMEDAY_SECRET: secret, GAMEDAY_ADMIN_TOKEN: faultToken }, true);
  learnObjects(order.deployed);
  const journal = new Journal({ id: record.id, path }, record);
  const link = new LinkServer(journal);
  seal.begin({ journal, options: { emit: (event) => link.emit(event) } });
  const early = new AbortController();
  link.listen(join(work, WORK.socket), (cutShort) => {
    // All times of the load are on the runner's clock.
    if (!early.signal.aborted) journal.update({ cutShort: { ...cutShort, at: Date.now() } });
    early.abort();
  });
  try {
    const tools = await obtain(['k6', 'prometheus']);
    journal.update({
      tools: { ...record.tools, k6: tools.get('k6')!.version, prometheus: tools.get('prometheus')!.version },
      runtime: {
        node: process.version,
        platform: `${process.platform}-${process.arch}`,
        cpus: availableParallelism(),
        memoryBytes: memoryLimitBytes(),
      },
    });
    const options: RunContext['options'] = {
      root: sent(order.root),
      loaded: await loadedScenario(order),
      seed: record.seed,
      remoteWrite,
      emit: (event) => link.emit(event),
      directories: new RunDirectories(work),
      signal: new AbortController().signal,
      cutShort: order.mayEndEarly ? early.signal : undefined,
    };
    const run = { options, journal, registry: runRegistry(journal.directory), tools };
    const driver = podDriver({ api, roster }, order);
    if (order.visit === undefined) await runLive(run, driver);
    else {
      const visitor: Visitor<unknown> = (await import(pathToFileURL(sent(order.visit.module)).href)).default;
      await visitor(run, driver, order.visit.argument, (methods) => link.serve(methods));
    }
  } catch (error) {
    journal.update({ error: errorRecord(error) });
  }
  // The command's record goes on with the verdict. This one is complete, in case the command was killed.
  link.finish();
  journal.enter('done');
}

async function loadedScenario({ record, root, chart, kubernetes }: Order): Promise<LoadedScenario> {
  const { scenario, manifestFile, scenarioPath } = record;
  const systems = await (manifestFile === undefined
    ? Systems.project(sent(root))
    : Systems.file(sent(manifestFile), work));
  // The runner need not obtain the manifest's tools, since the nodes' images have them. Only the command can
  // render the chart, whose rules are among the record's files.
  const own = { ...(await systems.manifest(scenario.system)), tools: [], kubernetes, files: record.files };
  const written = chart === undefined ? inPods(own) : inChart(own, chart);
  const { workload } = scenario.load;
  const manifest = withWorkloadCheckers(workload === undefined ? written : forWorkloads(written), workload);
  return { scenario, manifest, home: systems.home, file: scenarioPath, warnings: [] };
}

/** Returns where a file of the command's machine is here. */
function sent(path: string): string {
  return join(work, WORK.files, path);
}
