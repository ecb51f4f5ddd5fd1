import { expect, test } from '@jest/globals';
import { graphOf, readFrames } from './frames.ts';

const soulOf = (text: string) => Object.keys(graphOf(text))[0]!;

const frame = (put: unknown) => ({ '#': 'id', put });
const good = frame(graphOf('a text'));
const soul = soulOf('a text');

test('texts under their own hash pass, one or many, and without what else was there', () => {
  expect(readFrames(JSON.stringify(good))).toEqual({ admitted: [good], refused: 0 });
  expect(readFrames(JSON.stringify([good, { ...good, '><': 'peer', ok: 1 }]))).toEqual({
    admitted: [good, good],
    refused: 0,
  });
});

test.each<[string, unknown]>([
  ['another key', frame({ other: { _: { '#': 'other', '>': { text: 1 } }, text: 'a text' } })],
  ['another text', frame({ [soul]: { _: { '#': soul, '>': { text: 1 } }, text: 'another text' } })],
  ['a text beside it', frame({ ...graphOf('a text'), ...graphOf('another text') })],
  ['a request for what somebody has', { '#': 'id', get: { '#': soul } }],
  ['an id that means something to objects', { '#': '__proto__', put: graphOf('a text') }],
  ['another such id', { '#': 'constructor', put: graphOf('a text') }],
  ['no id', { put: graphOf('a text') }],
  ['nothing', null],
])('%s is refused', (_, message) => {
  expect(readFrames(JSON.stringify([message, good]))).toEqual({ admitted: [good], refused: 1 });
});

test('a version from the future is taken as any other, so that GUN does not hold it back', () => {
  const future = frame({ [soul]: { _: { '#': soul, '>': { text: Date.now() * 2 } }, text: 'a text' } });
  expect(readFrames(JSON.stringify(future)).admitted).toEqual([good]);
});

test('what is no JSON is refused, and greetings of GUN are neither passed nor counted', () => {
  expect(readFrames('{"#":')).toEqual({ admitted: [], refused: 1 });
  expect(readFrames('[{"dam":"?","pid":"x"},{"dam":"hi"}]')).toEqual({ admitted: [], refused: 0 });
});
