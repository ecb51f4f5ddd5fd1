/** Records the named entries of the corpus again, or all of them. An entry without its intended verdict keeps its old archive. */
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { archiveOf, folderOf, pack } from './testing/archive.ts';
import { CORPUS, type Entry, GATES } from './testing/corpus.ts';
import { assertIntended } from './testing/intent.ts';

const all = CORPUS.map(({ name }) => name);
const names = process.argv.length > 2 ? process.argv.slice(2) : all;
const unknown = names.find((name) => !all.includes(name));
if (unknown !== undefined) {
  console.error(`the corpus has no entry "${unknown}": choose from ${all.join(', ')}`);
  process.exit(2);
}

for (const entry of CORPUS.filter(({ name }) => names.includes(name))) {
  const playground = new Playground();
  try {
    await record(entry, playground);
    console.log(`✔ ${entry.name}`);
  } catch (error) {
    console.error(`✘ ${entry.name} was not stored: ${messageOf(error)}`);
    process.exitCode = 1;
  } finally {
    await playground.remove();
  }
}
console.log('next: REWRITE=1 npm test -- tests/recorded');

async function record(entry: Entry, playground: Playground): Promise<void> {
  const { code, stderr } = await entry.setup(playground);
  const [kind, file] = GATES.includes(entry) ? ['gates', 'gate.json'] : ['runs', 'run.json'];
  const folder = join(playground.directory, kind);
  if (!existsSync(folder)) throw new Error(`Gameday exited with ${code}:\n${stderr}`);
  const directories = readdirSync(folder)
    .sort()
    .map((id) => join(folder, id))
    .filter((directory) => existsSync(join(directory, file)));
  const records = directories.map((directory) => JSON.parse(readFileSync(join(directory, file), 'utf8')));
  assertIntended(entry, records);
  mkdirSync(folderOf(entry.name), { recursive: true });
  await pack(directories, archiveOf(entry.name));
}
