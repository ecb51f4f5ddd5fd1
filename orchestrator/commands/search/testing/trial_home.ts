/** Runs trials of the system `lines`, by `trials.ts`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TrialResult } from '../../../model/trial.ts';
import { Gameday, type Playground, root } from '../../../testing/cli.ts';

/** With `fragile`, a node that has data refuses to start. While the file `hold` exists, the final reads wait. */
const MANIFEST = `import { existsSync } from 'node:fs';
import base from ${JSON.stringify(join(root, 'orchestrator/testing/lines/system.ts'))};
export default {
  ...base,
  parameters: { ...base.parameters, fragile: 'no' },
  start: (node, plan) =>
    plan.parameters.fragile === 'yes' && existsSync(node.dataDirectory + '/entries')
      ? ['sh', '-c', 'echo "panic: the log is torn" >&2; exit 2']
      : base.start(node, plan),
  async connect(...given) {
    const connection = await base.connect(...given);
    async function readAll() {
      while (existsSync(new URL('hold', import.meta.url))) await new Promise((resolve) => setTimeout(resolve, 100));
      return connection.readAll();
    }
    return { ...connection, readAll };
  },
};
`;

export interface Printed extends TrialResult {
  readonly held: { readonly descriptors: number; readonly children: number; readonly servers: number };
}

/**
 * @param scenarios for each, the lines of YAML that follow its load
 * @returns the words that name the system, and then the scenarios' files
 */
export function trialHome({ directory }: Playground, scenarios: readonly string[], duration = '1s'): string[] {
  writeFileSync(join(directory, 'system.ts'), MANIFEST);
  const files = scenarios.map((rest, index) => {
    const file = join(directory, `${index}.yaml`);
    const load = `load: { workload: set, concurrency: 2, rate: 200/s, duration: ${duration} }`;
    writeFileSync(
      file,
      `version: 2\nid: t${index}\ntitle: T\nsystem: lines\njudge: safety\nsettle: 30s\n${load}\n${rest}\n`,
    );
    return file;
  });
  return ['--system', join(directory, 'system.ts'), ...files];
}

export function startTrials({ directory }: Playground, words: readonly string[]): Gameday {
  return new Gameday(['--no-warnings', join(import.meta.dirname, 'trials.ts'), ...words], directory);
}

export async function resultsOf(trials: Gameday): Promise<Printed[]> {
  const { code, stdout, stderr } = await trials.ended;
  if (code !== 0) throw new Error(stderr);
  return stdout
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line) as Printed);
}
