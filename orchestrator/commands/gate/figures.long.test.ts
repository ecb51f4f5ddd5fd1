// @needs time

/** The drill of RegressionOverLimit. The node waits instead of working, so the figures hold on a busy machine. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Project } from '../../gate/testing/project.ts';

const TEN_MINUTES_MS = 600_000;

/** @param startMs an expression */
const nodeWith = ({ slowestMs = 100, headerBytes = 1, tableBytes = 1, startMs = '0' }) => ({
  'node.cjs': `globalThis.table = Buffer.alloc(${tableBytes}, 1);
    let count = 0;
    const server = require('node:http').createServer((_, response) => {
      response.setHeader('padding', 'x'.repeat(${headerBytes}));
      setTimeout(() => response.end('ok'), ++count % 30 === 0 ? ${slowestMs} : 100);
    });
    setTimeout(() => server.listen(process.argv[2], '127.0.0.1'), ${startMs});`,
});

let project: Project;
beforeEach(() => {
  project = new Project();
  project.write(nodeWith({}));
  project.commit('Wait');
});
afterEach(() => project.remove());

test(
  'a longer tail, larger responses, more memory and a slower start are each named',
  async () => {
    project.write(nodeWith({ slowestMs: 1200, headerBytes: 8000, tableBytes: 300e6, startMs: '6000' }));
    const { code, stdout } = await project.gate('--base', 'main', '--pairs', '4').ended;
    expect(stdout).toMatch(/RegressionOverLimit: p99.* bytes\s+per\s+response.* memory.* time\s+to\s+be\s+ready/s);
    expect(code).toBe(1);
  },
  TEN_MINUTES_MS,
);

test(
  'a side that restarts more slowly than its manifest allows is still measured',
  async () => {
    const manifest = readFileSync(project.manifest, 'utf8').replace('title:', 'readyWithinSeconds: 10, title:');
    const afterFirst = "fs.existsSync('started') ? 12000 : fs.writeFileSync('started', '')";
    project.write({
      ...nodeWith({ startMs: `((fs) => ${afterFirst})(require('node:fs'))` }),
      'my home/system.ts': manifest,
    });
    const { stdout } = await project.gate('--base', 'main', '--pairs', '2', '--json').ended;
    const [{ rounds }] = JSON.parse(stdout).record.systems;
    expect(rounds[0].head[1].ready).toBeGreaterThanOrEqual(12);
  },
  TEN_MINUTES_MS,
);
