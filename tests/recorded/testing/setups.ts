/** Makes the runs of the corpus with the command line, on the fixtures of the live tests. */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { until } from '../../../basics/until.ts';
import { importEmptyImage, works } from '../../../orchestrator/backends/compose/testing/containers.ts';
import { writeErringProject } from '../../../orchestrator/backends/compose/testing/erring_project.ts';
import { nodeThat, Project, working } from '../../../orchestrator/gate/testing/project.ts';
import { freePort, reservePorts } from '../../../orchestrator/programs/process/ports.ts';
import { startPrometheus } from '../../../orchestrator/programs/prometheus/server.ts';
import type { Ended, Playground } from '../../../orchestrator/testing/cli.ts';
import { SHOP_NODE, type Shop, writeShop } from '../../../orchestrator/testing/shop/home.ts';
import { obtain } from '../../../tools/obtain.ts';
import { compose, IMAGE } from '../../backends/testing/compose.ts';
import { DEFECTS } from '../../backends/testing/defects.ts';
import { type Place, storeIn, writeHome } from '../../backends/testing/home.ts';

/** Runs one command, which leaves its runs or its gate in the playground. */
export type Setup = (playground: Playground) => Promise<Ended>;

export function command(...words: string[]): Setup {
  return (playground) => playground.run(...words);
}

/** Runs a scenario with these fields. */
export function scenario(fields: object, ...flags: string[]): Setup {
  return (playground) => {
    const file = join(playground.directory, 'scenario.yaml');
    writeFileSync(file, stringify({ version: 2, ...fields }));
    return playground.run('run', file, ...flags);
  };
}

/** Runs the store of `tests/backends` through the scenario of a defect, with the defect or without it. */
export function store(name: string, state: 'planted' | 'sound', place: Place): Setup {
  return async (playground) => {
    const defect = DEFECTS.find((each) => each.name === name)!;
    const words = await writeHome(place, storeIn(join(playground.directory, 'store'), defect, state === 'planted'));
    if (place !== compose) return playground.run('run', ...words);
    importEmptyImage(IMAGE);
    return playground.run('run', ...words).finally(() => works('image', 'rm', IMAGE));
  };
}

/** Runs a team's repository as `init` describes it, with this percentage of errors. */
export function repository(errors: number): Setup {
  return async (playground) => {
    const folder = join(playground.directory, 'shop');
    const name = `shop-${process.pid}`;
    writeErringProject(folder, name, await freePort());
    playground.environment.ERRORS = String(errors);
    await playground.run('init', folder);
    importEmptyImage(`${name}-base`);
    return playground
      .run('run', '--system', join(folder, 'system.ts'))
      .finally(() => works('image', 'rm', `${name}-base`));
  };
}

export function shop(home: Shop, ...flags: string[]): Setup {
  return (playground) =>
    playground.run('run', 'smoke', '--system', writeShop(join(playground.directory, 'shop'), home), ...flags);
}

/** Starts a node of the shop that is not Gameday's, and gives its URL to a setup. */
export function besideShop(variables: Shop['variables'], setup: (url: string) => Setup): Setup {
  return async (playground) => {
    const reserved = await reservePorts(2);
    await reserved.release();
    const { ports } = reserved;
    const env = { ...variables, SHOP_PORT: `${ports[0]}`, SHOP_GRPC_PORT: `${ports[1]}` };
    const node = spawn(process.execPath, ['--no-warnings', SHOP_NODE], { env, stdio: 'inherit' });
    const url = `http://127.0.0.1:${ports[0]}`;
    try {
      await until(() => fetch(`${url}/ready`).then(Boolean, () => false), { what: 'the start of the shop' });
      return await setup(url)(playground);
    } finally {
      node.kill();
    }
  };
}

/** Lets a Prometheus that is not Gameday's scrape the shop at this URL, and judges its last 20 seconds. */
export function existingPrometheus(url: string): Setup {
  return async (playground) => {
    const configFile = join(playground.directory, 'prometheus.yml');
    const job = { job_name: 'shop', scrape_interval: '1s', static_configs: [{ targets: [new URL(url).host] }] };
    writeFileSync(
      configFile,
      stringify({ scrape_configs: [{ ...job, fallback_scrape_protocol: 'PrometheusText0.0.4' }] }),
    );
    const prometheus = await startPrometheus({
      binary: (await obtain(['prometheus'])).get('prometheus')!.path,
      configFile,
      mode: 'judge',
      directory: join(playground.directory, 'tsdb'),
      logFile: join(playground.directory, 'prometheus.log'),
    });
    const hasHistory = async () => {
      const query = new URLSearchParams({ query: 'count_over_time(up[1m]) >= 30' });
      return (await (await fetch(`${prometheus.url}/api/v1/query?${query}`)).text()).includes('"value"');
    };
    try {
      await until(hasHistory, { what: '30 scrapes', withinMs: 90_000 });
      return await shop({ script: 'plain.js' }, '--prometheus', prometheus.url, '--since', '20s')(playground);
    } finally {
      await prometheus.stop();
    }
  };
}

/** Compares a node that works this long on each request with its commit, where it works for 5 ms. */
export function gate(workMs: number, ...flags: string[]): Setup {
  return async (playground) => {
    const project = new Project();
    project.write(nodeThat(working(workMs)));
    return playground
      .run('gate', '--system', project.manifest, '--base', 'main', ...flags)
      .finally(() => project.remove());
  };
}
