import { describe, expect, test } from '@jest/globals';
import { Command } from 'commander';
import { millisecondsFrom, secondsFrom } from '../../../orchestrator/commands/cli/duration_flags.ts';
import { nodeAddress, nodeUrl, withNodes } from './flags.ts';

function nodeUrls(text: string): readonly string[] {
  const command = withNodes(new Command().exitOverride().configureOutput({ writeErr: () => undefined }));
  return command.parse(['--nodes', text], { from: 'user' }).opts().nodes;
}

describe("a node's URL", () => {
  test.each([
    ['http://127.0.0.1:8080', 'http://127.0.0.1:8080'],
    ['http://127.0.0.1:8080/', 'http://127.0.0.1:8080'],
    ['127.0.0.1:8080', 'http://127.0.0.1:8080'],
    ['localhost:8080', 'http://localhost:8080'],
  ])('%s', (text, url) => expect(nodeUrl(text)).toBe(url));

  test.each([
    'https://127.0.0.1:8080',
    'http://127.0.0.1:8080/status',
    'http://127.0.0.1',
    'http://:8080',
    'foo',
    ':',
    '',
  ])('"%s" is none', (text) =>
    expect(() => nodeUrl(text)).toThrow(`"${text}" is not the URL of a node: expected http://HOST:PORT`),
  );

  test('several, none twice', () => {
    expect(nodeUrls('http://a:1, b:2')).toEqual(['http://a:1', 'http://b:2']);
    expect(() => nodeUrls('http://a:1,a:1')).toThrow('http://a:1 is given twice.');
    expect(() => nodeUrls('http://a:1,')).toThrow('is not the URL of a node');
  });
});

test('an address: a bare port is of this machine', () => {
  expect(nodeAddress('127.0.0.1:8082')).toBe('127.0.0.1:8082');
  expect(nodeAddress('8082')).toBe('127.0.0.1:8082');
  expect(() => nodeAddress('127.0.0.1:99999')).toThrow('is not the URL of a node');
});

test('seconds, as a number or with a unit, within bounds', () => {
  expect(secondsFrom(0.2, 10)('0.5')).toBe(0.5);
  expect(secondsFrom(0.2, 100)('1m30s')).toBe(90);
  for (const text of ['0', '11', '11s', '-1', 'NaN', ''])
    expect(() => secondsFrom(0.2, 10)(text)).toThrow('Expected 0.2 to 10 seconds');
});

test('milliseconds likewise', () => {
  expect(millisecondsFrom(0, 5000)('500')).toBe(500);
  expect(millisecondsFrom(0, 5000)('1.5s')).toBe(1500);
  expect(() => millisecondsFrom(0, 5000)('6s')).toThrow('Expected 0 to 5000 milliseconds');
});
