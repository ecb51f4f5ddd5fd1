/** Reads the files that a system's own command takes as input. */

import { scenarioLoader } from '../../inputs/project.ts';
import { ALL_ALIASES, parseYamlText, readYamlText } from '../../inputs/scenario/yaml_text.ts';
import { GamedayError } from '../../model/error.ts';
import type { Context } from '../cli/context.ts';

/** Returns a function that loads scenarios as for the simulator, to which the limits of one machine do not apply. */
export function scenarioReader({ root, systems }: Context) {
  const loader = scenarioLoader(root, systems);
  return (file: string) => loader.load(file, { ci: false, timeScale: 1, simulator: {} });
}

/** Throws USAGE if the file cannot be read. @param name the file in messages */
export function readYamlFile(path: string, name: string): unknown {
  try {
    const { document, problems, lines } = parseYamlText(readYamlText(path));
    const [first] = problems;
    if (first !== undefined) throw new Error(`line ${lines.linePos(first.offset).line}: ${first.message}`);
    return document?.toJS(ALL_ALIASES);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new GamedayError('USAGE', `${name} ${code === 'ENOENT' ? 'does not exist' : `cannot be read: ${message}`}`);
  }
}
