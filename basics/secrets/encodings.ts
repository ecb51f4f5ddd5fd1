/** The forms in which a program may write a secret. Pure. */
import { unescape as decoded } from 'node:querystring';
import { looksRandom } from './secret_patterns.ts';

/** A shorter piece of Base64 would match by chance. */
const BASE64_LENGTH_MIN = 7;

/** Returns the value itself and its encoded forms, without repeats. */
export function encodingsOf(value: string): string[] {
  // The value may come from a URL, from a string with escapes, or from a Compose file.
  const plain = new Set([value, decoded(value), value.replace(/\\([\\"':])/g, '$1'), value.replaceAll('$$', '$')]);
  const lines = value.split(/\n|\\n/).map((line) => line.trim());
  const forms = [...plain].flatMap((text) => [text, ...inBase64(text), ...(/\W/.test(text) ? escaped(text) : [])]);
  // Files are masked as Latin-1, in which a character is a byte.
  const asBytes = forms.map((form) => Buffer.from(form).toString('latin1'));
  return [...new Set([...forms, ...asBytes, ...lines.filter((line) => looksRandom(line.replace(/^\/+/, '')))])];
}

function escaped(text: string): string[] {
  const inShellAndSql = ["'\\''", "\\'", "''"].map((quote) => text.replaceAll("'", quote));
  return [...inUrl(text), ...inJson(text), ...inHtml(text), ...inShellAndSql];
}

/** Libraries differ in the characters that they leave as they are. */
function inUrl(text: string): string[] {
  const encoded = [
    /[^\w.~-]/gu,
    /[^\w.~/-]/gu,
    /[^\w.*-]/gu,
    /[^\w.~!'()*-]/gu,
    /[^\w.~$&+,;=-]/gu,
    /[^\w.~!'()*$&+,%-]/gu,
  ];
  const codesOf = (character: string) => Buffer.from(character).toString('hex').toUpperCase().replace(/../g, '%$&');
  return encoded
    .map((characters) => text.replace(characters, codesOf))
    .flatMap((form) => [form, form.replaceAll('%20', '+'), form.replace(/%../g, (code) => code.toLowerCase())]);
}

/** Go also escapes the characters of HTML, Python all beyond ASCII, and PHP the slash. JSON may stand inside JSON. */
function inJson(text: string): string[] {
  const quoted = (inner: string) => JSON.stringify(inner).slice(1, -1);
  const codeOf = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const json = quoted(text);
  const ascii = json.replace(/[^ -~]/g, codeOf);
  return [json, quoted(json), json.replace(/[<>&]/g, codeOf), ascii, ascii.replaceAll('/', '\\/')];
}

function inHtml(text: string): string[] {
  const markup = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return ['"', '&quot;', '&#34;'].flatMap((double) =>
    ["'", '&#39;', '&#x27;', '&apos;'].map((single) => markup.replaceAll('"', double).replaceAll("'", single)),
  );
}

/**
 * Inside a longer text, such as `user:password`, the value begins at one of three offsets in a group of bytes. Each
 * gives other characters. Those at the edges also depend on the neighbours, and are left out.
 */
function inBase64(text: string): string[] {
  const forms = [0, 1, 2].flatMap((offset) => {
    const bytes = Buffer.from(' '.repeat(offset) + text);
    const from = Math.ceil((offset * 4) / 3);
    const end = (bytes.length * 4) / 3;
    return [bytes.toString('base64'), bytes.toString('base64url')].flatMap((whole) => [
      whole.slice(from, Math.floor(end)),
      whole.slice(from, Math.ceil(end)),
    ]);
  });
  return forms.filter((form) => form.length >= BASE64_LENGTH_MIN);
}
