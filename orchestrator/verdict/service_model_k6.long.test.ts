// @needs quiet-machine
/** Keeps the model honest: each of its cases here also runs with a real server and the real k6. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { resultOf } from '../model/findings.ts';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import { Playground, root } from '../testing/cli.ts';
import { type Case, drawCase, executorOf } from './testing/service_model/cases.ts';
import { judgeCase } from './testing/service_model/stored.ts';

const folder = temporaryFolder();
const SERVER = join(root, 'orchestrator/verdict/testing/service_model/server.ts');

/** For each symptom, the first cases that are quick to run: a broken one for each cause, and a sound one. */
const CASES = (['hang', 'errors', 'slow'] as const).flatMap((symptom) =>
  (['none', 'load', 'fault', undefined] as const).map((cause) => {
    for (let seed = 0; ; seed++) {
      const given = drawCase(seed, 60);
      const { rate, thinkMs, graceMs, durationMs, troubles, isBroken } = given;
      const isQuick = rate >= 20 && thinkMs > 0 && graceMs <= 5000 && durationMs >= 32_000 && durationMs <= 36_000;
      const { from = 0, to } = troubles[0] ?? {};
      const isWanted = cause === undefined ? !isBroken && (to ?? 0) - from > 5000 : isBroken && given.cause === cause;
      if (isQuick && isWanted && troubles.at(-1)?.symptom === symptom) return given;
    }
  }),
);

function writeHome(home: string, given: Case): void {
  const { routes, thinkMs, hasChecks, fault } = given;
  const start = `({ host, ports }) => [...${JSON.stringify([process.execPath, SERVER, JSON.stringify(given)])}, host, ports.http]`;
  const files = {
    'system.ts': `const start = ${start};
      export default { version: 1, name: 'model', nodes: 1, ports: ['http'], start, groups: { db: { nodes: 1, ports: ['http'], takesLoad: false, start } } };`,
    'load.js': `import http from 'k6/http';
      import { check, sleep } from 'k6';
      import execution from 'k6/execution';
      export const options = { scenarios: { default: ${JSON.stringify(executorOf(given))} }, thresholds: { http_req_duration: ['p(95)<60000'] } };
      export default function () {
        for (const route of 'abc'.slice(0, ${routes})) {
          const headers = { 'x-elapsed': Date.now() - execution.scenario.startTime };
          const { status } = http.get(__ENV.BASE_URL + '/' + route, { headers });
          if (${hasChecks}) check(status, { 'is fine': () => status === 200 });
        }
        sleep(${thinkMs / 1000});
      }`,
    'case.yaml': JSON.stringify({
      ...{
        version: 2,
        id: 'case',
        title: 'A case of the model',
        system: 'model',
        load: { script: 'load.js' },
        settle: '3s',
      },
      faults: fault && [{ name: 'dies', kill: 'db', at: `${fault.from}ms`, heal_after: `${fault.to - fault.from}ms` }],
    }),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text);
}

function outline({ incidents = [], load }: Pick<RunRecord, 'incidents' | 'load'>, { findings }: Verdict) {
  return {
    health: resultOf(findings.filter(({ kind }) => kind === 'incident' || kind === 'recovery')),
    incidents: incidents.map(({ cause, isOpen = false, symptoms }) => ({ cause, isOpen, symptom: symptoms[0] })),
    seconds: incidents.flatMap(({ from, to }) => [from, to]).map((at) => (at - load!.from) / 1000),
  };
}

test.each(CASES)(
  'the case $seed has the same incidents with the real k6',
  async (given) => {
    const playground = new Playground();
    try {
      const home = playground.directory;
      writeHome(home, given);
      const { stderr } = await playground.runScenario(join(home, 'case.yaml'), '--system', join(home, 'system.ts'));
      expect(stderr).toContain('evaluating');
      const record = playground.record();
      const modelled = await judgeCase(given, folder);
      const { seconds, ...real } = outline(record, record.verdict!);
      const { seconds: expected, ...model } = outline(modelled.record, modelled.verdict);
      expect(real).toEqual(model);
      expect(real.health).toBe(given.isBroken ? 'fail' : 'pass');
      expect(seconds.filter((second, place) => Math.abs(second - expected[place]!) > 2)).toEqual([]);
    } finally {
      await playground.remove();
    }
  },
  300_000,
);
