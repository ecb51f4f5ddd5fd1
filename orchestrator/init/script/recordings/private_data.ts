/** Keeps what a person has typed out of the script. Recorded text stays only if it looks like a constant of the application. */

import { wordsOf } from '../hazards.ts';
import { type Step, Template } from '../plan.ts';
import { ID_NAME, partsOf, withValues } from './recorded.ts';

const EMAIL = /[\w.+-]+(@|%40)[\w-]+(\.[\w-]+)+/g;
/** Matches the fields that are about a person even if their value is a plain word or a number. */
const PERSONAL =
  /^name$|\b((first|last|full|given|family|middle|display|nick|user|customer|sur) ?name|address|street|city|(zip|post(al)?)( ?code)?|(tele)?phone|mobile|\w*birth\w*( date)?|dob|iban|passport|tax id|account number|lat(itude)?|lng|lon(gitude)?)( number)?$/;
/** Matches a word such as `IN_PROGRESS`, a number, a time, a UUID, and text that is too short to hide anything. */
const CONSTANT =
  /^([a-z_.,:/-]+|[v-]?\d{1,13}([.,]\d+)*|\d{4}-\d\d-\d\d([T ][\d:.+Z-]+)?|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\s*.{0,3})$/i;
/** Matches the fields whose value is in a language of the API, in which spaces and digits are usual. */
const SYNTAX = /^(accept|content type)$|\b(filter|sort|order ?by|fields|select|expand|include|scope|version)$/;
/** Matches a value inside XML, JSON or GraphQL, with the name before it. */
const INNER_VALUE = /(\w*)("?\s*:\s*"|>(?=[^<]*<))([^"<]+)/g;

export function withoutPrivateData(step: Step): Step {
  const parts = partsOf(step.path).map((part) => (typeof part === 'string' ? withoutEmails(part) : part));
  const changed = withValues(step, (leaf, name) => {
    if (leaf instanceof Template) return leaf;
    const text = publicText(String(leaf), name);
    return typeof leaf === 'number' ? (PERSONAL.test(wordsOf(name)) ? Number(text) : leaf) : text;
  });
  return { ...changed, path: typeof step.path === 'string' ? parts.join('') : new Template(...parts) };
}

/** Returns the text, or made-up text of its kind. A date or a phone number keeps its form. */
function publicText(text: string, name: string): string {
  const words = wordsOf(name);
  if (SYNTAX.test(words) || /^\s*([<[{]|(query|mutation)\b.*\{)/s.test(text))
    return withoutEmails(text).replaceAll(
      INNER_VALUE,
      (_, key, between, value) => key + between + publicText(value, key),
    );
  if (text.search(EMAIL) >= 0) return 'user@example.com';
  if (text === '' || (!PERSONAL.test(words) && (CONSTANT.test(text) || ID_NAME.test(words)))) return text;
  if (/^https?:/.test(text)) return 'https://example.com/';
  return /^[\d\s().:+/TZ-]+$/.test(text) ? text.replaceAll(/\d/g, '1') : 'example';
}

function withoutEmails(text: string): string {
  return text.replaceAll(EMAIL, 'user$1example.com');
}
