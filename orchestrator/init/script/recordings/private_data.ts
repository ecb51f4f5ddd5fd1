/** Keeps what a person has typed out of the script. Recorded text stays only if it looks like a constant of the application. */

import { parseJson } from '../../../../basics/or_undefined.ts';
import { wordsOf } from '../hazards.ts';
import { type Step, Template, type Value } from '../plan.ts';
import { fieldName, ID_NAME, type Leaf, partsOf, withLeaves, withValues } from './recorded.ts';

const EMAIL = /[\w.+-]+(@|%40)[\w-]+(\.[\w-]+)+/g;
/** Matches the fields that are about a person even if their value is a plain word or a number. */
const PERSONAL =
  /^name$|\b((first|last|full|given|family|middle|display|nick|user|customer|sur) ?name|address|street|city|(zip|post(al)?)( ?code)?|(tele)?phone|mobile|\w*birth\w*( \w+)?|dob|ssn|iban|(passport|tax|national|personal|citizen|social security|licen[cs]e|insurance) (id|no|number)|passport|account number|lat(itude)?|lng|lon(gitude)?)( number)?$/;
/** Matches the fields with a number that may be a person's: all but those of goods and of their sale. */
const ISSUED_NUMBER = /(?<!\b(order|invoice|ticket|tracking|item|part|product|serial|page|version|build)) number$/;
/** Matches a word such as `IN_PROGRESS`, numbers, a date, a time, a colour, a UUID, and text that is too short to hide anything. */
const CONSTANT =
  /^([a-z_.,:/-]+|[v-]?\d{1,13}([.,]-?\d+)*|\d{4}-\d\d(-\d\d([T ][\d:.+Z-]+)?)?|[+ -]?\d\d(:\d\d)+|#[\da-f]{3,8}|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\s*.{0,3})$/i;
/** Matches words with a short number, such as `sha256`, `last30days` or `eu-west-1`, but not `hunter2` or `jane1990`. */
const TERM =
  /^(?=.{1,40}$)(?=.*[a-z])(?!(.*[a-z]\d){3})(([a-z]+|\d{1,3}|20\d\d|[a-z]{1,4}\d{1,3}|[a-z]*\d{1,4}[a-z]+\d?)([-_./](?!$)|$))+$/i;
/** Matches the fields and XML attributes whose value names a format. */
const FORMAT = /^(accept|content type|(xmlns|xsi)\b.*)$/;
/** Matches the fields whose value is in a language of the API, in which spaces and digits are usual. */
const SYNTAX = /\b(sort|order ?by|fields|select|expand|include|scope|version)$/;
/** A filter without an operator is text that was typed. */
const OPERATOR = /[=:<>~(]| (eq|ne|[gl][te]|like) /i;
/** Matches a text in quotes, with the name and the operator before it. */
const QUOTED = /((?:\b([\w:-]+)(?: \w{2,4} |[\s:=,~!<>[]+))?(["']))((?:\\.|\3\3|(?!\3)[^\\])*)\3/gs;
/** Matches a CDATA section, a tag, or the text before a tag, whose name it captures. */
const XML_PART = /<!\[CDATA\[(.*?)\]\]>|(<[^>]*>)|[^<]+(?=<\/?([\w:-]*))/gs;

export function withoutPrivateData(step: Step): Step {
  const parts = partsOf(step.path).map((part) => (typeof part === 'string' ? withoutEmails(part) : part));
  const changed = withValues(step, publicLeaf);
  return { ...changed, path: typeof step.path === 'string' ? parts.join('') : new Template(...parts) };
}

function publicLeaf(leaf: Leaf, name: string): Leaf {
  if (leaf instanceof Template) return leaf;
  const text = publicText(String(leaf), name);
  return typeof leaf === 'number' ? (isPersonal(String(leaf), wordsOf(name)) ? Number(text) : leaf) : text;
}

function isPersonal(text: string, words: string): boolean {
  return PERSONAL.test(words) || (ISSUED_NUMBER.test(words) && text.length > 4);
}

/** Returns the text, or made-up text of its kind. A date or a phone number keeps its form. */
function publicText(text: string, name: string): string {
  const words = wordsOf(name);
  const code = FORMAT.test(words) ? text : publicCode(text, words);
  if (code !== undefined) return withoutEmails(code);
  if (text.search(EMAIL) >= 0) return 'user@example.com';
  const isConstant = CONSTANT.test(text) || TERM.test(text) || (ID_NAME.test(words) && !/\s/.test(text));
  if (text === '' || (isConstant && !isPersonal(text, words))) return text;
  if (/^https?:/.test(text)) return 'https://example.com/';
  return /^[\d\s().:+/TZ-]+$/.test(text) ? text.replaceAll(/\d/g, '1') : 'example';
}

/** Replaces the values inside JSON, XML, GraphQL or a filter. Returns undefined for any other text. */
function publicCode(text: string, words: string): string | undefined {
  const json = /^\s*[[{]/.test(text) ? parseJson<Value>(text) : undefined;
  if (json) {
    const changed = JSON.stringify(withLeaves(json, (leaf, keys) => publicLeaf(leaf, fieldName(keys) || words)));
    return changed === JSON.stringify(json) ? text : changed;
  }
  const quoted = (code: string) =>
    code.replaceAll(QUOTED, (_, before, name = '', quote, value) => before + publicText(value, name) + quote);
  if (/^\s*<.*(<\/[\w:.-]+|\/)>\s*$/s.test(text))
    return text.replaceAll(XML_PART, (part, data, tag, name) => {
      if (data !== undefined) return `<![CDATA[${publicText(data, '')}]]>`;
      return tag ? quoted(tag) : part.trim() === '' ? part : publicText(part, name.replace(/.*:/, ''));
    });
  const isGraphql = /^(query|mutation|)$/.test(words) && /^\s*((query|mutation|fragment)\b.*)?\{.*\}\s*$/s.test(text);
  return isGraphql || SYNTAX.test(words) || (/\bfilter$/.test(words) && OPERATOR.test(text)) ? quoted(text) : undefined;
}

function withoutEmails(text: string): string {
  return text.replaceAll(EMAIL, 'user$1example.com');
}
