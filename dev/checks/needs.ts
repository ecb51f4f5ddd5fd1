/** Reads what a test file needs from its first line, such as `// @needs quiet-machine alertmanager`. */
import { readFileSync } from 'node:fs';
import { allDistributions, distributionOf, isGo, type ToolName, toolNames, variableOf } from '../../tools/catalogue.ts';

/** What a long test can ask of the machine. CONTRIBUTING.md explains each. */
const MACHINE_NEEDS = ['time', 'quiet-machine', 'fast-machine', 'kubernetes'] as const;
export type MachineNeed = (typeof MACHINE_NEEDS)[number];

export interface Needs {
  readonly machine?: MachineNeed | undefined;
  /** `one-piece`: its tests share one long run, so it is not sliced into turns. */
  readonly isOnePiece?: true;
  /** The programs that are obtained before the file's first test, in the order of the catalogue. */
  readonly programs: readonly ToolName[];
}

export type Kind = 'unit' | 'integration' | 'long';

export const PROGRAMS: readonly ToolName[] = allDistributions.flatMap(toolNames);
/** Every run needs these, so a long test gets them without asking. */
export const PROGRAMS_OF_A_RUN: readonly ToolName[] = ['k6', 'prometheus', 'promtool'];
/** `npm test` does without these, since each may have to be built. */
const FURTHER_PROGRAMS = PROGRAMS.filter((program) => !PROGRAMS_OF_A_RUN.includes(program));

export function testKind(path: string): Kind {
  if (path.endsWith('.long.test.ts')) return 'long';
  return /\.integration\.(test\.ts|suite\.mjs)$/.test(path) ? 'integration' : 'unit';
}

export function readNeeds(path: string): Needs {
  return parseNeeds(path, readFileSync(path, 'utf8'));
}

/** Returns variables that make an integration test fail if it uses a further program, even one that is in the cache. */
export function withheldPrograms(path: string): Record<string, string> {
  const withheld =
    testKind(path) === 'integration' ? FURTHER_PROGRAMS.filter((name) => isGo(distributionOf(name))) : [];
  return Object.fromEntries(withheld.map((name) => [variableOf(name), `/only-a-long-test-can-use/${name}`]));
}

/** Throws if a need is unknown, or does not fit the kind of test. */
export function parseNeeds(path: string, source: string): Needs {
  const [firstLine = '', ...otherLines] = source.split('\n');
  if (otherLines.some((line) => line.startsWith('// @needs')))
    throw new Error(`${path}: @needs must be the first line`);
  const words =
    /^\/\/ @needs (.+)$/
      .exec(firstLine)?.[1]
      ?.trim()
      .split(/[\s,]+/) ?? [];
  const known: readonly string[] = [...MACHINE_NEEDS, 'one-piece', ...PROGRAMS];
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined) throw new Error(`${path}: unknown need "${unknown}"; there are: ${known.join(', ')}`);

  const kind = testKind(path);
  const [machine, another] = MACHINE_NEEDS.filter((need) => words.includes(need));
  if (another !== undefined) throw new Error(`${path}: name either ${machine} or ${another}`);
  if (machine !== undefined && kind !== 'long') throw new Error(`${path}: only a long test can need ${machine}`);
  if (words.length > 0 && kind === 'unit') throw new Error(`${path}: a unit test needs no program`);
  const further = FURTHER_PROGRAMS.find((program) => words.includes(program));
  if (further !== undefined && kind !== 'long') throw new Error(`${path}: only a long test can need ${further}`);
  const wanted = kind === 'long' ? [...words, ...PROGRAMS_OF_A_RUN] : words;
  const programs = PROGRAMS.filter((program) => wanted.includes(program));
  return { machine, programs, ...(words.includes('one-piece') && { isOnePiece: true }) };
}
