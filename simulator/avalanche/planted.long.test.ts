import { isSoonNoticed, testPlantedBugs } from '../testing/seeds.ts';
import { plantedAvalancheBugs } from './planted.ts';

testPlantedBugs('avalanche', plantedAvalancheBugs.filter(isSoonNoticed));
