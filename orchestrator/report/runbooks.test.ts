import { expect, test } from '@jest/globals';
import { renderRunbook } from '../print/page/runbook.ts';

/** All that is left of `<` when the tags that Markdown itself makes are taken out. */
function foreignTags(markdown: string): string[] {
  const own = /<\/?(p|em|strong|code|pre|ul|li|blockquote|table|thead|tbody|tr|th|td|h[4-6])>/g;
  return (
    renderRunbook(markdown)
      .text.replace(own, '')
      .match(/<[^\n]*/g) ?? []
  );
}

const OPENERS = [
  '',
  '<kbd>',
  '<KBD class=x>',
  '<pre>',
  '<code>',
  '<script>',
  '<style>',
  '<textarea>',
  '<!--',
  '<a href=x>',
];
const PAYLOADS = [
  '<img src=x onerror=alert(1)>',
  '<img/src=x onerror=alert(1) ',
  '<svg/onload=alert(1)//',
  '</script><script>alert(1)</script>',
  '<!-- hidden',
  '<?php x ?> <![CDATA[ x ]]> <!DOCTYPE x>',
];

test.each(OPENERS)('HTML stays text after "%s"', (opener) => {
  for (const payload of PAYLOADS)
    for (const markdown of [
      `Press ${opener} ${payload}`,
      `${opener}\n${payload}`,
      `Press ${opener}\n\n## **${payload}**\n\n- ${payload}\n\n> ${payload}\n\n| a |\n|---|\n| ${payload} |`,
      `Press ${opener} [${payload}](x.md) ![${payload}](x.png)`,
    ])
      expect(foreignTags(markdown)).toEqual([]);
});

test('a tag is shown as it was written, and Markdown goes on after it', () => {
  expect(renderRunbook('Press <kbd>Ctrl</kbd> & `<b>`, **now**').text).toBe(
    '<p>Press &lt;kbd&gt;Ctrl&lt;/kbd&gt; &amp; <code>&lt;b&gt;</code>, <strong>now</strong></p>\n',
  );
});

test.each([
  '[x](javascript:alert(1))',
  '[x]( JaVaScRiPt:alert(1) )',
  '[x](&#106;avascript:alert(1))',
  '<javascript:alert(1)>',
  '[x][y]\n\n[y]: data:text/html,x',
  '[x](//example.com)',
])('%j is no link', (markdown) => {
  expect(foreignTags(markdown)).toEqual([]);
});

test('a web link and the language of a code block cannot end their attributes', () => {
  expect(renderRunbook('[x](<https://a.example/" onclick="y>)').text).toContain(
    'href="https://a.example/&quot; onclick=&quot;y"',
  );
  expect(renderRunbook('```"><img/src=x>\na\n```').text).not.toContain('<img');
});

test('pasted output loses its colours, and other control characters are text', () => {
  expect(renderRunbook('# A\r\n\r\n    \u001b[31mdown\u001b[0m \u202e\u0007\r\n').text).toBe(
    '<pre><code>down \\u202e\\u0007\n</code></pre>\n',
  );
});
