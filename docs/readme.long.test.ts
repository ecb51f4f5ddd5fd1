// @needs quiet-machine

/** The README's demos and its scenario, typed as they stand there. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { describeWith } from '../basics/testing/needs.ts';
import { describeWithNamespaces } from '../orchestrator/testing/namespaces.ts';
import { canMakeStandIns, StandInImages } from '../tests/examples/testing/stand_in_images.ts';
import { type Block, blocksOf, missingLine, Reader } from './testing/reader.ts';

const readme = readFileSync(join(import.meta.dirname, '../README.md'), 'utf8');
const reader = new Reader();
const RUN_MS = 600_000;

function blocksUnder(heading: string): Block[] {
  const section = readme.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`the README has no section "${heading}"`);
  return blocksOf(section);
}

/** Counts and times differ from run to run. The verdict does not, and neither does "0 lost". */
function withoutFigures(line: string): string {
  return /^[✔✘] /.test(line) ? line : line.replaceAll(/(?<!^check +)\d[\d,.:]*( s\b)?/g, '…');
}

async function expectOutput(commands: string, shown: readonly string[], exitCode: number): Promise<void> {
  const { code, output } = await reader.run(commands);
  const missing = missingLine(output, shown.map(withoutFigures));
  if (missing !== undefined) throw new Error(`the output lacks the line "${missing}":\n${output}`);
  if (code !== exitCode) throw new Error(`ended with ${code}, expected ${exitCode}:\n${output}`);
}

beforeAll(() => expectOutput('npm install -g .', [], 0));
afterAll(() => reader.remove());

describeWithNamespaces('the demo', () => {
  test(
    'Redis loses acknowledged writes, and none if clients wait for a replica',
    async () => {
      const [loses, waits] = blocksUnder('Watch Redis lose data').filter(({ language }) => language === 'sh');
      expect(loses!.shown.join('\n')).toContain('AcknowledgedWriteLost');
      await expectOutput(`cd ~\n${loses!.text}`, loses!.shown, 1);
      await expectOutput(waits!.text, waits!.shown, 0);
    },
    RUN_MS,
  );
});

describeWith('docker', canMakeStandIns())('the shop', () => {
  const images = new StandInImages();
  beforeAll(() => images.make(), RUN_MS);
  afterAll(() => images.remove());

  test(
    'does not come back after a restart of Redis, and no alert would say so',
    async () => {
      const { text, shown } = blocksUnder('Break what a service depends on')[0]!;
      const commands = text.split('\n');
      await expectOutput(['cd ~', ...commands.slice(0, -1)].join('\n'), [], 0);
      images.useIn(join(reader.home, 'my-shop'));
      // The widths of the table's columns depend on its figures, so of a row only the result is compared.
      const lines = shown.slice(1).map((line) => line.replace(/^([✔✘]) {2}(\w+) +(\w+) .*/, '$1  $2 …$3 …'));
      expect(lines.join('\n')).toMatch(/did not recover after the heal.*no alert would fire/s);
      await expectOutput(commands.at(-1)!, lines, 1);
    },
    RUN_MS,
  );
});

test(
  'the scenario passes, and writes the files for CI',
  async () => {
    await expectOutput('mkdir ~/scenario && cd ~/scenario', [], 0);
    reader.write(
      'leader-dies.yaml',
      blocksUnder('Gate a pull request').find(({ language }) => language === 'yaml')!.text,
    );
    await expectOutput('gameday run leader-dies.yaml --ci', ['✔ PASS  leader-dies: …'], 0);
    const runs = join(reader.home, 'scenario/.gameday/runs');
    const files = readdirSync(join(runs, readdirSync(runs)[0]!));
    expect(files).toEqual(expect.arrayContaining(['junit.xml', 'report.md', 'report.html']));
  },
  RUN_MS,
);
