// @needs time

/** A Compose project, and the commands that make many runs, show no secret either. */
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { testWith } from '../../basics/testing/needs.ts';
import { until } from '../../basics/until.ts';
import { COMPOSE_PROJECT, COMPOSE_VARIABLE, hasDocker } from './testing/planted_compose.ts';
import { CI_JOB, FLAG, GAMEDAY, PlantedProject, STORE, VARIABLE } from './testing/planted_secrets.ts';

const folder = folderForEachTest();

const TIMEOUT_MS = 600_000;
const SCENARIO = `version: 2, system: store, title: Logins, settle: 2s, load: { workload: set, rate: 10/s, duration: 5s }`;
const FILES = {
  ...STORE,
  'scenarios/smoke.yaml': `{ id: smoke, ${SCENARIO} }`,
  'scenarios/drills/login.yaml': `{ id: login, ${SCENARIO}, criteria: [{ alert: StoreLogin, expect: firing, during: crash }],
    faults: [{ name: crash, at: 1s, kill: any, heal_after: 3s }] }`,
};

test(
  'a search, and the bundle of its finding',
  async () => {
    const project = new PlantedProject(folder, FILES, `${VARIABLE} ${FLAG}`);
    const search = await project.shell(
      `${VARIABLE} ${GAMEDAY} search ${FLAG} --faults kill --jobs 2 --shrink-minutes 0 --minutes 4`,
    );
    expect(search).toEqual({ code: 1, said: expect.stringContaining('--bundle') });
    const [, trial] = /report (\S+) --bundle/.exec(search.said)!;
    expect(await project.shell(`${GAMEDAY} report ${trial} --bundle out/finding`)).toMatchObject({ code: 0 });
    expect(project.read('out/finding/run/logs/*')).toContain('starting with REDACTED');
    expect(project.leaks()).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'a drill',
  async () => {
    const project = new PlantedProject(folder, FILES, `${VARIABLE} ${FLAG}`);
    const { said } = await project.shell(`${VARIABLE} ${CI_JOB} drill StoreLogin ${FLAG} --no-healthy --no-runbook`);
    expect(said + project.read('out/artifact/*/logs/*')).toContain('starting with REDACTED');
    expect(project.leaks()).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'a gate whose node does not start',
  async () => {
    const project = new PlantedProject(
      folder,
      {
        ...FILES,
        'system.ts': FILES['system.ts'].replace(/sidecars: .*/s, '};'),
        'loadtests/load.js': COMPOSE_PROJECT['load.js'],
        'scenarios/smoke.yaml': FILES['scenarios/smoke.yaml'].replace(/workload: set, rate: 10.s/, 'script: load.js'),
      },
      VARIABLE,
    );
    await project.shell(
      'git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm first && echo >> server.mjs',
    );
    const { said } = await project.shell(`CRASH=1 ${VARIABLE} ${CI_JOB} gate --base HEAD --all`);
    expect(said).toContain('refused REDACTED');
    expect(project.read('out/artifact/*/logs/**')).toContain('starting with REDACTED');
    expect(project.leaks()).toEqual([]);
  },
  TIMEOUT_MS,
);

testWith('docker', hasDocker())(
  '--dependencies',
  async () => {
    const script = COMPOSE_PROJECT['load.js'].replace('count<1', 'count>1');
    const project = new PlantedProject(folder, { ...COMPOSE_PROJECT, 'load.js': script }, COMPOSE_VARIABLE);
    const { said } = await project.shell(`${COMPOSE_VARIABLE} ${CI_JOB} run load.js --dependencies --fault-for 1s`);
    expect(said + project.read('out/artifact/*/logs/*')).toContain('starting with REDACTED');
    expect(said).toContain('ledger');
    expect(project.leaks()).toEqual([]);
  },
  TIMEOUT_MS,
);

testWith('docker', hasDocker())(
  'a run of a Compose project shows no secret, and keeps the names of its services',
  async () => {
    const project = new PlantedProject(folder, COMPOSE_PROJECT, COMPOSE_VARIABLE);
    const run = await project.shell(`git init -q && ${COMPOSE_VARIABLE} ${CI_JOB} run load.js`);
    expect(run).toEqual({ code: 1, said: expect.stringContaining('http_reqs') });
    expect(await project.shell(`${GAMEDAY} report --bundle out/finding`)).toMatchObject({ code: 0 });
    expect(project.read('out/artifact/*/report.html')).toContain('starting with REDACTED');
    expect(project.read('out/artifact/*/tsdb/**')).not.toBe('');
    expect(project.read('out/finding/issue.md')).toContain('container ledger');
    expect(project.leaks()).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'a run that was killed and resumed',
  async () => {
    const scenario = FILES['scenarios/smoke.yaml'].replace('5s', '40s');
    const project = new PlantedProject(folder, { ...FILES, 'scenarios/smoke.yaml': scenario }, `${VARIABLE} ${FLAG}`);
    const killed = project.shell(`${VARIABLE} ${GAMEDAY} run smoke ${FLAG}`);
    const state = () => project.read('.gameday/runs/*/resume.json');
    await until(() => state() !== '' && JSON.parse(project.read('.gameday/runs/*/run.json')).load !== null, {
      withinMs: 120_000,
      everyMs: 200,
    });
    process.kill(JSON.parse(project.read('.gameday/runs/*/lock')).pid, 'SIGKILL');
    await killed;
    try {
      expect(JSON.parse(state()).scenario.parameters.password).toBe('Planted7Set');
      const { said } = await project.shell(`${GAMEDAY} resume`);
      expect(said + project.read('.gameday/runs/*/report.html')).toContain('starting with REDACTED');
      expect(project.leaks()).toEqual([]);
    } finally {
      await project.shell(`${GAMEDAY} down --all`);
    }
  },
  TIMEOUT_MS,
);
