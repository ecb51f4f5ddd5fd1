/**
 * The processor time that the checker of transactions takes for 100,000 of them and for a million, in each of the shapes
 * that are hardest for it. `node benchmarks/transactions.ts [SHAPE]`
 */
import { execFileSync } from 'node:child_process';
import { checkListAppend } from '../checkers/transactions/check.ts';
import { SHAPES } from '../checkers/transactions/testing/shapes.ts';

const SMALL = 100_000;
const SMALL_SECONDS_MAX = 10;
const GROWTH_MAX = 15;

interface Measured {
  readonly seconds: number;
  readonly found: string;
}

function measure(shape: keyof typeof SHAPES, transactions: number): Measured {
  const history = SHAPES[shape](transactions);
  const before = process.cpuUsage();
  const { anomalies } = checkListAppend(history, 'strict-serializable');
  const { user, system } = process.cpuUsage(before);
  const found = anomalies.map(({ type, count }) => `${count} ${type}`).join(', ');
  return { seconds: (user + system) / 1e6, found: found || 'nothing' };
}

/** Each measurement has a process of its own, as the checker has in a run. */
function measureApart(shape: string, transactions: number): Measured {
  const words = [...process.execArgv, import.meta.filename, shape, String(transactions)];
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' })) as Measured;
}

const [chosen, size] = process.argv.slice(2);
if (chosen !== undefined && !Object.hasOwn(SHAPES, chosen))
  throw new Error(`there is no shape "${chosen}": choose one of ${Object.keys(SHAPES).join(', ')}`);
if (size !== undefined) console.log(JSON.stringify(measure(chosen as keyof typeof SHAPES, Number(size))));
else
  for (const shape of chosen === undefined ? Object.keys(SHAPES) : [chosen]) {
    const [small, large] = [measureApart(shape, SMALL), measureApart(shape, 10 * SMALL)];
    const growth = large.seconds / small.seconds;
    const times = `${small.seconds.toFixed(2)} s, ${large.seconds.toFixed(2)} s (${growth.toFixed(1)} times)`;
    console.log(`${shape}: ${times}; found ${large.found}`);
    if (small.seconds > SMALL_SECONDS_MAX || growth > GROWTH_MAX) process.exitCode = 1;
  }
