/** The tests that every backend has to pass, with the same expectations. */
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import { Playground } from '../../../orchestrator/testing/cli.ts';
import { DEFECTS, type Defect } from './defects.ts';
import { type Place, storeIn, writeHome } from './home.ts';

/** @param unmetNeeds what this machine lacks for a defect, by its name */
export function testDefects(place: Place, unmetNeeds: Readonly<Record<string, string | false>> = {}): void {
  for (const defect of DEFECTS) {
    const title = `${defect.name}: ${defect.title}`;
    const refusal = defect.refusals?.[place.backend];
    const need = unmetNeeds[defect.name];
    if (refusal) test.concurrent(`check refuses ${title}`, () => expectRefusal(place, defect, refusal));
    else if (need) testWith(need, false)(title, () => {});
    else {
      test.concurrent(`planted ${title}`, () => expectVerdict(place, defect, true));
      test.concurrent(`the sound twin of ${defect.name} passes`, () => expectVerdict(place, defect, false));
    }
  }
}

function expectRefusal(place: Place, defect: Defect, refusal: RegExp): Promise<void> {
  return withStore(place, defect, true, async (playground, words) => {
    const { code, stdout, stderr } = await playground.run('check', ...words);
    expect(stdout + stderr).toMatch(refusal);
    expect(code).toBe(2);
  });
}

function expectVerdict(place: Place, defect: Defect, isPlanted: boolean): Promise<void> {
  return withStore(place, defect, isPlanted, async (playground, words) => {
    const { code, stdout, stderr } = await playground.runScenario(...words, ...(place.flags ?? []));
    if (code !== (isPlanted ? 1 : 0)) throw new Error(`the run ended with code ${code}:\n${stdout}${stderr}`);
    const { reasons, failures } = playground.record().verdict!;
    const expected = isPlanted ? defect.reasons : [];
    expect(reasons.slice(0, failures)).toEqual(expected.map((reason) => expect.stringMatching(reason)));
    expect(playground.processes()).toEqual([]);
  });
}

async function withStore(
  place: Place,
  defect: Defect,
  isPlanted: boolean,
  use: (playground: Playground, words: readonly string[]) => Promise<void>,
): Promise<void> {
  const playground = new Playground();
  const store = storeIn(join(playground.directory, 'store'), defect, isPlanted);
  try {
    await use(playground, await writeHome(place, store));
  } finally {
    await place.remove?.(store);
    await playground.remove();
  }
}
