/** Builds the command that repeats a run, in a form that also works in another checkout of the project. */
import { isAbsolute, resolve } from 'node:path';
import { isBelow } from '../../inputs/system_files.ts';
import { runCommandText } from '../../model/repetition.ts';
import { pathFrom } from '../../model/shell_word.ts';
import type { RunPlan } from '../../run/index.ts';
import { type Context, programName } from '../cli/context.ts';
import { manifestHere } from '../cli/system_choice.ts';

type Place = Pick<Context, 'root' | 'workingDirectory' | 'isCalledByNpm' | 'catalogue' | 'scripts'> & {
  readonly systems: Pick<Context['systems'], 'home' | 'manifestFile'>;
};

export function commandToRepeat(place: Place, plan: Pick<RunPlan, 'loaded' | 'arguments'>, seed: number): string {
  const { catalogue, workingDirectory, scripts } = place;
  const { home, manifestFile } = place.systems;
  const { file } = plan.loaded;
  const path = resolve(home, file);
  const isGiven = manifestFile !== undefined && scripts?.hasManifest !== false;
  const needsSystem = isGiven && manifestFile !== manifestHere(place);
  const isPathHere = (word: string) => isAbsolute(word) && isBelow(workingDirectory, word);
  return runCommandText({
    program: programName(place),
    scenario: catalogue.nameOf(file) ?? pathFrom(workingDirectory, scripts?.scriptOf.get(path) ?? path),
    system: needsSystem ? pathFrom(workingDirectory, manifestFile) : undefined,
    seed,
    flags: plan.arguments.map((word) => (isPathHere(word) ? pathFrom(workingDirectory, word) : word)),
  });
}
