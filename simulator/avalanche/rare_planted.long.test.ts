// @needs time

import { isSoonNoticed, testPlantedBugs } from '../testing/seeds.ts';
import { plantedAvalancheBugs } from './planted.ts';

testPlantedBugs(
  'avalanche',
  plantedAvalancheBugs.filter((bug) => !isSoonNoticed(bug) && Number.isFinite(bug.seedsMax)),
);
