import { expect, test } from '@jest/globals';
import { codeOfSource } from './testing/code.ts';

const parse = (source: string) => codeOfSource(source.replaceAll('#{', '${'), 'load.ts');

test.each([
  ['a comment', "// import 'a'; export default open(__ENV.A)"],
  ['a string', `"import 'a'; export default open(__ENV.A)"`],
  ['a template', "`\nimport 'a'; export default open(__ENV.A)`"],
  ['a comment inside a template', "`#{1 /* import 'a'; export default open(__ENV.A) */}`"],
  ['a regular expression', "/import 'a'; export default open(__ENV.A)/"],
  ['a type', "import type { A } from 'a'; export type B = typeof __ENV.A; export interface C { open(): A }"],
])('%s holds no code', (_, source) => {
  const none = { imports: [], exports: [], variables: [], calls: [], names: [], syntaxErrors: [] };
  expect(parse(source)).toMatchObject(none);
});

test.each([
  ['a regular expression with two slashes', 'url.replace(/https?:\\/\\//, __ENV.A)'],
  ['a template inside a template', '`#{[`http://#{__ENV.A}`]}`'],
  ['a cast', '(__ENV as Record<string, string>).A'],
  ['a pattern with braces', 'const { A = `#{b}` } = __ENV'],
])('%s hides no variable', (_, source) => {
  expect(parse(source).variables).toMatchObject([{ name: 'A', from: '__ENV' }]);
});

test('a sum of strings is the same text as a template', () => {
  const { texts } = parse("get('http://' + __ENV.HOST + ':80' + paths.list); get(`http://#{__ENV.HOST}:80#{list}`)");
  expect(texts).toEqual(Array(2).fill('http://#{HOST}:80#{list}'.replaceAll('#', '$')));
});

test('the path of an import is no text', () => {
  const { imports, texts } = parse("import 'https://a.test/a.js'; require('./b.js'); await import('./c.js');");
  expect(imports.map(({ path }) => path)).toEqual(['https://a.test/a.js', './b.js', './c.js']);
  expect(texts).toEqual([]);
});

test.each([
  ['export default function () {}', 'default', true],
  ['export default { vus: 1 }', 'default', false],
  ['module.exports.default = () => {}', 'default', true],
  ['function run() {} export { run as default }', 'default', true],
  ['export const browse: () => void = async (data) => {}', 'browse', true],
  ['export const options = (defaults)', 'options', false],
])('%s exports %s', (source, name, mayBeFunction) => {
  expect(parse(source).exports).toMatchObject([{ name, mayBeFunction }]);
});

test('only a TypeScript file may have types', () => {
  expect(codeOfSource('let a: number;', 'load.ts').syntaxErrors).toEqual([]);
  expect(codeOfSource('function a(b: number) {}', 'load.js').syntaxErrors).toMatchObject([{ line: 1, column: 13 }]);
});
