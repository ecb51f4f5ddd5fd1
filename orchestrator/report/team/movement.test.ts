import { expect, test } from '@jest/globals';
import { movementsOf } from './movement.ts';

const count = (from: number, length: number) => Array.from({ length }, (_, place) => from + place);
const PLACES = { before: count(0, 8), during: count(8, 6), after: count(14, 4) };
/** Reads `1 2 | - 4`, in which `-` is no value. */
const line = (text: string) => text.match(/[^\s|]+/g)!.map((word) => (word === '-' ? null : Number(word)));

test.each([
  ['noise', '9 11 10 9 12 10 11 9 | 12 13 9 8 10 12 | 10 9 11 10', undefined],
  ['traffic that stops', '9 11 10 9 12 10 11 9 | 6 0 0 0 4 10 | 10 9 11 10', 'fell'],
  ['traffic that stops, and once had a gap', '6 6 0 6 5 6 5 6 | 6 0 0 0 0 7 | 6 5 6 6', 'fell'],
  ['one node of three', '3 3 3 3 3 3 3 3 | 2 3 3 3 3 3 | 3 3 3 3', 'fell'],
  ['the first errors', '0 0 0 0 0 0 0 0 | 0 4 9 9 9 9 | 9 9 9 9', 'rose'],
  ['a share of 100 %', '1 1 1 1 1 1 1 1 | 1 0.95 0.9 0.9 1 1 | 1 1 1 1', 'fell'],
  ['a small step of memory', '80 80 80 80 80 80 80 80 | 80 84 84 84 84 84 | 84 84 84 84', undefined],
  ['a counter', '1 11 20 31 41 50 61 70 | 81 90 101 111 120 131 | 140 151 160 170', undefined],
  ['a counter that is reset', '1 11 20 31 41 50 61 70 | 0 9 20 30 41 50 | 60 70 80 90', 'fell'],
  ['a long range that fills', '0 0 0.1 0.2 0.3 0.4 0.5 0.6 | 0.7 0.8 0.9 1 1.1 1.2 | 1.3 1.4 1.5 1.6', undefined],
  ['bursts that also come later', '0 0 1 0 0 0 0 0 | 0 9 9 0 0 0 | 0 9 0 0', undefined],
  ['noise below zero', '-9 -9 -9 -9 -9 -9 -9 -9 | -10 -10 -9 -9 -9 -9 | -9 -9 -9 -9', undefined],
  ['a missed scrape', '1 1 1 1 1 1 1 1 | 1 - 1 1 1 1 | 1 1 1 1', undefined],
  ['a node that is gone', '- 5 5 5 5 5 5 5 | - - - - 5 5 | 5 5 5 5', 'vanished'],
  ['a new series', '- - - - - - - - | - 2 2 2 - - | - - - -', 'appeared'],
  ['a rare route', '2 - - 2 2 - - 2 | - - - 2 - - | - 2 - -', undefined],
])('%s', (_, text, kind) => {
  expect(movementsOf([line(text)], PLACES)[0]?.kind).toBe(kind);
});

test('beside a series that comes and goes, only a steady one can vanish', () => {
  const lines = [
    '2 2 2 - - - 2 2 | 2 2 2 2 2 2 | 2 2 2 2',
    '- - - - - - - - | - 2 2 2 - - | - - - -',
    '5 5 5 5 5 5 5 5 | 5 5 - - - - | - - - -',
    '5 5 5 5 5 5 5 5 | - - - - 5 5 | 5 5 5 5',
  ];
  expect(movementsOf(lines.map(line), PLACES).map((each) => each?.kind)).toEqual([
    undefined,
    undefined,
    undefined,
    'vanished',
  ]);
});
