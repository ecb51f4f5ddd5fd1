/** Runs of a small system whose nodes write to their disks. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from '@jest/globals';
import { loopDeviceOf } from '../../../orchestrator/programs/disk/loop_device.ts';
import { Homes } from '../../../orchestrator/testing/bare/home.ts';
import { Playground, root } from '../../../orchestrator/testing/cli.ts';

const START = `start: (node, plan) => {
  const { command, environment } = base.start(node, plan);
  const script = ${JSON.stringify(join(root, 'orchestrator/testing/bare/writing_node.ts'))};
  return { command, arguments: [script], environment: { ...environment, BARE_DATA: node.dataDirectory } };
}`;

export class DiskRuns implements AsyncDisposable {
  readonly playground = new Playground();
  /** The words that name the scenario and its system. */
  readonly words: readonly string[];
  readonly #homes = new Homes();

  /** @param faults each as in a scenario, without the braces */
  constructor(seconds: number, ...faults: readonly string[]) {
    const manifest = this.#homes.with('writing', START);
    const lines = [
      'version: 1',
      'id: disks',
      'title: Faults of disks',
      'system: bare',
      `load: { script: steady.ts, rate: 5/s, duration: ${seconds}s }`,
      'settle: 10s',
      'faults:',
      ...faults.map((fault) => `  - { ${fault} }`),
      'criteria: [{ alert: BareManyLeaders, expect: silent }]',
    ];
    writeFileSync(join(dirname(manifest), 'scenarios/disks.yaml'), lines.join('\n'));
    this.words = ['disks', '--system', manifest];
  }

  /** No process, image or loop device is left, and the nodes' data are plain files. */
  async expectOnlyData(): Promise<void> {
    const nodes = join(this.playground.runDirectory, 'nodes');
    expect(this.playground.processes()).toEqual([]);
    expect(readdirSync(nodes)).toEqual(['.gameday-secret', 'node_0', 'node_1']);
    for (const name of ['node_0', 'node_1']) {
      expect(readdirSync(join(nodes, name))).toEqual(['identity', 'log']);
      expect(readFileSync(join(nodes, name, 'identity'), 'utf8')).toBe('a bare node');
      for (const ending of ['', ' (deleted)'])
        expect(await loopDeviceOf(join(nodes, `${name}.ext4${ending}`))).toBeUndefined();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.playground.remove();
    this.#homes.remove();
  }
}
