/** A scenario as editors and people leave it. */
import { expect, test } from '@jest/globals';
import { readRuleFile } from '../rules/file.ts';
import { load, mistakes, VALID } from './testing/scenario.ts';

test.each([
  ['line ends of Windows', VALID.replaceAll('\n', '\r\n')],
  ['line ends of an old Mac', VALID.replaceAll('\n', '\r')],
  ['a no-break space after a colon', VALID.replace('id: ', 'id:\u00a0')],
  ['no-break spaces as indentation', VALID.replaceAll('\n  ', '\n\u00a0\u00a0')],
  ['tabs as indentation', VALID.replaceAll('\n  ', '\n\t')],
  ['a tab between lines with spaces', VALID.replace('\n  - { alert: T', '\n\t- { alert: T')],
  ['the fences of the page that it was copied from', `\`\`\`yaml\n${VALID}\`\`\`\n`],
  ['a tab after a colon', VALID.replace('id: ', 'id:\t')],
  ['the marks of a document', `---\n${VALID}...\n`],
  ['an empty document at the end', `${VALID}---\n`],
  ['aliases and merges', VALID.replace('{ alert: T', '{ <<: { alert: T').replace('within: 9s }', 'within: 9s } }')],
  ['a field with nothing behind it', VALID.replace(/ci: .*/, 'ci:')],
])('is read with %s', async (_, text) => {
  const { scenario } = await load(text);
  expect(scenario).toEqual((await load(text.includes('ci: {') ? VALID : VALID.replace(/ci: .*/, ''))).scenario);
});

test.each([
  ['nothing in it', '', '1:1: the file is empty: a scenario begins with `version: 2`'],
  ['only comments', '# to do\n', '1:1: the file is empty'],
  ['two scenarios', `${VALID}---\n${VALID}`, '16:1: a second document begins here'],
  ['no space after a colon', VALID.replace('id: ', 'id:'), '2:1: expected `name: value`, with a space after the colon'],
  ['a colon in its title', VALID.replace('A scenario', 'Drill: kill'), '3:8: there is a second colon in this line'],
])('that has %s is refused with the cause', async (_, text, expected) => {
  expect(await mistakes(text)).toContain(`x.yaml:${expected}`);
});

test.each([
  ['a tab', '\t- name: home', 'this line is indented with a tab: use spaces'],
  ['a no-break space', '  - name:\u00a0home', 'this line has a no-break space: replace it with a normal space'],
])('a rule file, which Prometheus reads as it is, is refused for %s', (_, line, expected) => {
  const { problems } = readRuleFile({ name: 'x.yml', text: `groups:\n${line}\n    rules: []\n` });
  expect(problems[0]).toMatchObject({ line: 2, message: expected });
});
