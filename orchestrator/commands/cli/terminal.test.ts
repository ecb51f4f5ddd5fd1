import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { yamlOf } from '../../files/kubernetes_yaml.ts';
import { rulesYaml } from '../../inputs/rules/file.ts';
import { createTerminal } from './terminal.ts';

test.each([
  ['rules', rulesYaml],
  ['Kubernetes objects', (content: object) => yamlOf([content])],
])('the YAML of %s keeps its value on stdout', (_, write) => {
  const content = {
    title: 'node \u2067שלום\u2069',
    text: 'one\n::error::two\n',
    log: 'a ##[group]b',
    bell: '\u0007\u009b',
  };
  let printed = '';
  const stream = { write: (text: string) => (printed += text) };
  createTerminal(stream, stream, {}).stdout.write(write(content));
  expect(parse(printed)).toEqual(content);
});
