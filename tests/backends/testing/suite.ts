/** The tests that every backend has to pass, with the same expectations. */
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import { Playground } from '../../../orchestrator/testing/cli.ts';
import { DEFECTS, type Defect } from './defects.ts';
import { type Place, storeIn, writeHome } from './home.ts';

interface Trial {
  readonly place: Place;
  readonly defect: Defect;
  readonly isPlanted: boolean;
}

/**
 * Runs each defect and its sound twin in all places at the same time: the runs mostly wait.
 * @param unmetNeeds what this machine lacks for a defect, by its name
 */
export function testDefects(places: readonly Place[], unmetNeeds: Readonly<Record<string, string | false>> = {}): void {
  for (const defect of DEFECTS) {
    const need = unmetNeeds[defect.name] || '';
    testWith(need, need === '')(`${defect.name}: ${defect.title}`, async () => {
      const trials = places.flatMap((place) => [true, false].map((isPlanted) => ({ place, defect, isPlanted })));
      const byTrial = (results: readonly object[]) =>
        Object.fromEntries(trials.map((trial, index) => [nameOf(trial), results[index]]));
      expect(byTrial(await Promise.all(trials.map(resultOf)))).toEqual(byTrial(trials.map(expectedOf)));
    });
  }
}

function nameOf({ place, isPlanted }: Trial): string {
  return `${isPlanted ? 'planted' : 'sound'} on ${place.backend}`;
}

function expectedOf({ place, defect, isPlanted }: Trial): object {
  const refusal = defect.refusals?.[place.backend];
  if (refusal) return { code: 2, output: expect.stringMatching(refusal) };
  if (!isPlanted) return { code: 0, reasons: [], processes: [] };
  const { exit = [], reason, unseenExit = reason } = defect;
  const reasons = place.backend === 'elsewhere' ? [unseenExit] : [exit, reason].flat();
  // A container is called by its service.
  const named = ({ source }: RegExp) => (place.backend === 'compose' ? source.replace('node 0', 'store') : source);
  return { code: 1, reasons: reasons.map((each) => expect.stringMatching(named(each))), processes: [] };
}

async function resultOf({ place, defect, isPlanted }: Trial): Promise<object> {
  const playground = new Playground();
  const store = storeIn(join(playground.directory, 'store'), defect, isPlanted);
  try {
    const words = await writeHome(place, store);
    const { code, stdout, stderr } = defect.refusals?.[place.backend]
      ? await playground.run('check', ...words)
      : await playground.runScenario(...words, ...(place.flags ?? []));
    if (defect.refusals?.[place.backend] || (code !== 0 && code !== 1)) return { code, output: stdout + stderr };
    const { reasons, failures } = playground.record().verdict!;
    return { code, reasons: reasons.slice(0, failures), processes: playground.processes() };
  } finally {
    await place.remove?.(store);
    await playground.remove();
  }
}
