import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { seriesColors } from './series_colors.ts';

const colorsOf = (...names: string[]) => seriesColors(names.map((name) => ({ name })));

test('what is wrong is red, wherever it stands in the chart', () => {
  expect(colorsOf('firing', 'pending')).toEqual(['bad', 'unsure-line']);
  expect(colorsOf('200', '201', '404', '500', '503')).toEqual(['series-1', 'series-2', 'unsure-line', 'bad', 'bad-2']);
  expect(colorsOf('ok', 'write failed', 'objective')).toEqual(['series-1', 'bad', 'muted']);
});

test('a number is not always a status', () => {
  expect(colorsOf('node 503', 'highest of 500')).toEqual(['series-1', 'series-2']);
});

test('no neutral colour is red or orange, in either theme', () => {
  const style = readFileSync(new URL('./page/style.css', import.meta.url), 'utf8');
  const palette = [...style.matchAll(/--series-\d: light-dark\((#\w+), (#\w+)\)/g)].flatMap(([, ...both]) => both);
  const isWarm = (color: string) => {
    const [red, green, blue] = Buffer.from(color.slice(1), 'hex');
    return red! > green! && red! > blue!;
  };
  expect(palette).toHaveLength(16);
  expect(palette.filter(isWarm)).toEqual([]);
});
