import { testPlantedBugs, testSeeds } from '../testing/seeds.ts';
import { plantedCounterBugs } from './planted.ts';

testSeeds('counter', { 'checked.writes': 80, 'checked.reads': 80, 'clients.repeated': 1 });
testPlantedBugs('counter', plantedCounterBugs);
