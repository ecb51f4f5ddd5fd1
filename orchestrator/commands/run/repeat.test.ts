import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { commandToRepeat } from './repeat.ts';

const project = temporaryFolder();
const home = join(project, 'my home');
mkdirSync(join(home, 'scenarios'), { recursive: true });
writeFileSync(join(home, 'system.ts'), 'export default {}');
writeFileSync(join(home, 'scenarios/smoke.yaml'), 'id: smoke');

function repeat(workingDirectory: string, file: string, flags: readonly string[] = []): string {
  const systems = { home, manifestFile: join(home, 'system.ts') };
  const place = { root: '/opt/gameday', workingDirectory, systems, catalogue: new ScenarioCatalogue(home) };
  return commandToRepeat(place, { loaded: { file } as LoadedScenario, arguments: flags }, 7);
}

test('the manifest and the paths in flags are relative to the working directory', () => {
  expect(repeat(project, 'scenarios/smoke.yaml', ['--overlay', join(project, 'deploy/ci'), '--ci'])).toBe(
    "gameday run smoke --system 'my home/system.ts' --seed 7 --overlay deploy/ci --ci",
  );
});

test("in the manifest's folder it needs no --system", () => {
  expect(repeat(home, 'scenarios/smoke.yaml')).toBe('gameday run smoke --seed 7');
});

test('a scenario outside the home is named by its path, and a path outside the project stays', () => {
  expect(repeat(project, join(project, 'other.yaml'), ['--overlay', '/etc/overlay'])).toBe(
    "gameday run other.yaml --system 'my home/system.ts' --seed 7 --overlay /etc/overlay",
  );
});
