import { testPlantedBugs, testSeeds } from '../testing/seeds.ts';
import { plantedGraphBugs } from './planted.ts';

testSeeds('graph', { 'checked.writes': 80, 'checked.reads': 20 });
testPlantedBugs('graph', plantedGraphBugs);
