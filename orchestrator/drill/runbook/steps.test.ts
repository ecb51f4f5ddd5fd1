import { expect, test } from '@jest/globals';
import { parseSteps } from './steps.ts';

const fenced = (info: string, ...lines: string[]) => [`\`\`\`${info}`, ...lines, '```', ''].join('\n');

test('a marked block has commands, each with the lines that it shows', () => {
  const block = fenced('console drill', '$ curl x |', '    jq .', 'a', '', 'b ...', '$ ls \\', '  -l', '$ true');
  const inList = `1. Ask:\n\n${block.replaceAll(/^/gm, '   ')}`;
  expect(parseSteps(inList).commands).toEqual([
    { text: 'curl x |\n    jq .', shows: ['a', 'b ...'] },
    { text: 'ls \\\n  -l', shows: [] },
    { text: 'true', shows: [] },
  ]);
});

test.each([
  fenced('bash', '# the last resort', 'kubectl delete pod kv-0'),
  fenced('sh title="drill"', 'kubectl delete pod kv-0'),
  fenced('console', '$ kubectl delete pod kv-0', 'pod "kv-0" deleted'),
  fenced('console no-drill', '$ kubectl delete pod kv-0'),
  fenced('console not in a drill', '$ kubectl delete pod kv-0'),
  fenced("console title='no drill does this'", '$ kubectl delete pod kv-0'),
])('a block without the mark is only listed: %j', (block) => {
  expect(parseSteps(block)).toEqual({ commands: [], queries: [], mistakes: [], unmarked: ['kubectl delete pod kv-0'] });
});

test.each([
  `<!--\n${fenced('console drill', '$ reboot')}-->\n`,
  `\`\`\`\`markdown\n${fenced('console drill', '$ reboot')}\`\`\`\`\n`,
  fenced('console drill', '$ reboot').replaceAll(/^/gm, '    '),
  fenced('text title="a drill here"', '$ reboot'),
])('a mark in a comment, an example or a title does not count: %j', (markdown) => {
  expect(parseSteps(markdown)).toMatchObject({ commands: [], mistakes: [] });
});

test('a query loses its comment', () => {
  const { queries } = parseSteps(
    fenced('promql drill', '# both', 'up  # the drill shows only {node="1"} >= 0.5 and 0', 'a > 1'),
  );
  expect(queries).toMatchObject([
    {
      text: 'up',
      shows: [
        { isOnly: true, labels: { node: '1' }, comparison: '>=', limit: 0.5 },
        { isOnly: false, labels: {}, comparison: '', limit: 0 },
      ],
    },
    { text: 'a > 1', shows: [] },
  ]);
});

test.each([
  [fenced('bash drill', 'ls'), 'only `console drill` and `promql drill`'],
  [fenced('console drill', 'ls'), 'must begin with `$ `'],
  [fenced('promql drill', 'up # the drill shows a lot'), 'expected a value'],
  [fenced('promql drill', 'up # The drill show 1'), 'expected a value'],
  [fenced('promql drill', '# the drill shows 1'), 'expected a value'],
  [`\`\`\`console drill\n$ ls\n\nThen:\n\n${fenced('console', '$ reboot')}`, 'closing fence'],
  ['```console drill\n$ ls\n\nThen:\n\n    $ reboot\n', 'closing fence'],
])('%j is a mistake, and is not run', (block, reason) => {
  expect(parseSteps(block)).toMatchObject({
    commands: [],
    queries: [],
    mistakes: [{ reason: expect.stringContaining(reason) }],
  });
});
