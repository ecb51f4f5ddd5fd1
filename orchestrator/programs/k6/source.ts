/** Hands a script to `k6 run`: by its path, through a wrapper on the standard input, or as an archive with the modules of its URLs. */
import { ARCHIVE_VARIABLES, archiveArguments, inputVariables } from '../../../tools/k6/interface.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { sourcesOf } from './imports.ts';
import { type Reading, read, readsOutside } from './reading.ts';

/** Matches the import of a URL, and `require`, which may compute one. */
const MAY_FETCH = /\b(?:from|import)\s*['"]https:|\brequire\s*\(/;

interface Script extends Pick<Reading, 'binary' | 'environment' | 'workingDirectory'> {
  readonly script: string;
  /** Source of a module that imports the script, and is run in its place. */
  readonly entry: string | undefined;
  readonly configFile: string;
}

export interface ScriptSource {
  /** The last argument of k6. */
  readonly word: string;
  readonly input: string | Uint8Array | undefined;
  readonly variables: Readonly<Record<string, string>>;
}

/** Throws LOAD_FAILED if an archive is needed and k6 cannot make it. */
export async function sourceFor({ script, entry: input, configFile, ...k6 }: Script): Promise<ScriptSource> {
  const word = input === undefined ? script : '-';
  if (!readsOutside() || !sourcesOf(script).some((source) => MAY_FETCH.test(source)))
    return { word, input, variables: inputVariables(input) };
  try {
    const archive = await read({ ...k6, words: [...archiveArguments(configFile, '-'), word], input });
    return { word: '-', input: archive, variables: ARCHIVE_VARIABLES };
  } catch (error) {
    if (!hasCode(error, 'LOAD_FAILED')) throw error;
    throw new GamedayError('LOAD_FAILED', `k6 cannot load ${script}: ${error.message}`);
  }
}
