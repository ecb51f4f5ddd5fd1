import { describe, expect, it } from '@jest/globals';
import { EdnReader, END } from './edn.ts';
import { textOf } from './value.ts';

function textIn(text: string, syntax: 'edn' | 'json' = 'edn'): string {
  const reader = new EdnReader(Buffer.from(text), syntax);
  const value = textOf(reader.read());
  expect(reader.peek()).toBe(END);
  return value;
}

describe('EdnReader', () => {
  it.each([
    ['(1, -2 +3 4N 1.5 2e3 1.50M 1/3 ##Inf)', '[1 -2 3 4 1.5 2000 1.5 1/3 ##Inf]'],
    ['[9007199254740993 9007199254740992N]', '[9007199254740993 9007199254740992]'],
    ['#{3 1 2}', '#{1 2 3}'],
    ['{:b 1, :a.b/c nil}', '{:a.b/c nil, :b 1}'],
    ['["a\\"]" "\\u00e9" "é" :é \\] \\newline]', '["a\\"]" "é" "é" :é \\] \\newline]'],
    ['[1 ; a comment ]\n #_ [2 3] #_#_ 4 5 6 #_7]', '[1 6]'],
    ['#jepsen.history.Op{:at #inst "2020"}', '{:at "2020"}'],
    ['#object[java.lang.Object 0x1f "a {"]', '[java.lang.Object 0x1f "a {"]'],
    ['[#<Timeout a->b <c> }> #"\\d" #\'a/b ^:meta x #:a{:b 1}]', '[#<Timeout a->b <c> }> #"d" #\'a/b x {:b 1}]'],
  ])('reads %s', (text, expected) => {
    expect(textIn(text)).toBe(expected);
  });

  it('reads JSON', () => {
    expect(textIn('{"a":[1,null,true,-0.5,"x:\\/"],"b" : {}}', 'json')).toBe('{"a" [1 nil true -0.5 "x:/"], "b" {}}');
  });

  it('tells atoms apart that share a place in its cache', () => {
    const atoms = Array.from({ length: 10_000 }, (_, number) => `:k${number}`).join(' ');
    expect(textIn(`[${atoms}]`)).toBe(`[${atoms}]`);
  });

  it('tells short vectors apart, also from atoms, and counts the lines of those that are repeated', () => {
    const values = Array.from(
      { length: 10_000 },
      (_, number) => `[${number % 3000} "]"] [${number % 7}] :k${number % 3000}`,
    );
    expect(textIn(`[${values.join(' ')}]`)).toBe(`[${values.join(' ')}]`);
    expect(() => textIn('[[1\n2] [1\n2] }')).toThrow(expect.objectContaining({ line: 3 }));
  });

  it.each([
    ['[1\n"a\nb"\n}', { line: 4, isCutOff: false }],
    ['{:a}', { line: 1, isCutOff: false }],
    ['[1\n"a', { line: 2, isCutOff: true }],
    ['['.repeat(100_000), { message: 'a value is nested too deeply' }],
    ['#_'.repeat(100_000), { message: 'a value is nested too deeply' }],
  ])('says where a text is wrong (%#)', (text, problem) => {
    expect(() => textIn(text)).toThrow(expect.objectContaining(problem));
  });
});
