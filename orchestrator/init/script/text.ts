/** Prints a plan as a k6 script that needs only k6's own modules. It has only the parts that its steps use. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the texts are code

import { listText } from '../../../basics/list_text.ts';
import { access, Code, camelCase, literal, oneLine, type SlotText } from './literal.ts';
import {
  AROUND_PATH,
  capturedBy,
  isRead,
  LOGIN_PAGE,
  type Login,
  nameOf,
  needsOf,
  type Place,
  type Step,
  slotsIn,
  Template,
  type Variable,
} from './plan.ts';

export interface Script {
  /** Ends the sentence "Written by `gameday init` …". */
  readonly origin: string;
  readonly baseUrl: string;
  /** Iterations per second, as a whole number. */
  readonly rate: number;
  readonly steps: readonly Step[];
  readonly login?: Login | undefined;
  readonly variables?: readonly Variable[];
}

const FRESH = {
  word: 'word',
  number: 'randomNumber()',
  uuid: 'crypto.randomUUID()',
  tomorrow: 'new Date(Date.now() + 86_400_000).toISOString()',
};
/** The script's own names, and the words of JavaScript that could be the name of a value. */
const TAKEN =
  `word isAsRecorded send call take check http session first options encoding crypto logIn mustCall randomWord randomNumber isNewUser
  arguments await break case catch class const continue debugger default delete do else enum eval export extends false
  finally for function if implements import in instanceof interface let new null package private protected public
  return static super switch this throw true try typeof undefined var void while with yield`.split(/\s+/);
const SUCCESS = 'status >= 200 && status < 300';
const RANDOM_WORD = `function randomWord() {
  return String.fromCharCode(...Array.from({ length: 10 }, () => 97 + Math.random() * 26));
}`;
const RANDOM_NUMBER = `function randomNumber() {
  return Math.floor(1e8 + Math.random() * 9e8);
}`;
const TAKE = `/** Returns a value that later requests need, and checks that a successful response has it. */
function take(name, response, place) {
  if (response === undefined) return undefined;
  let value;
  try {
    value = Array.isArray(place) ? JSON.parse(response.status === 204 ? null : response.body) : place(response);
  } catch {
    // The check below reports it.
  }
  for (const key of Array.isArray(place) ? place : []) {
    const isEmptyList = typeof key === 'number' && (value === null || (Array.isArray(value) && value.length <= key));
    if (isEmptyList) return undefined;
    value = value?.[key];
  }
  return check(value, { [\`the response has \${name}\`]: () => value != null && value !== '' }) ? value : undefined;
}`;
const IS_AS_RECORDED = `/** A redirect succeeds if it goes where it did in the recording, and not to a login page. */
function isAsRecorded({ status, headers: { Location = '' } }, { redirect, location = '' }) {
  const path = Location.replace(${AROUND_PATH}, '');
  if (${LOGIN_PAGE}.test(path)) return false;
  return status === redirect && new RegExp(location).test(path);
}`;
const QUERY_TEXT = `
    .flatMap(([key, values]) => [values].flat().map((value) => [key, value].map(encodeURIComponent).join('=')))
    .join('&');`;

/** Returns the sentence that tells the user which variables to set. */
export function demand(variables: readonly Variable[]): string {
  return `Set ${listText(variables.map(({ name, meaning }) => `${name} to ${meaning}`))}.`;
}

export function scriptText(script: Script): string {
  const { origin, baseUrl, rate, steps, login, variables = [] } = script;
  const hasWrites = !steps.every(isRead) || login?.signUp !== undefined;
  const required = [...variables, ...(login?.variables ?? []).filter(({ throwaway }) => !(login?.signUp && throwaway))];
  const fresh = freshIn([steps, login]);
  const blocks = [
    [
      `// Written by \`gameday init\` ${origin.replaceAll(/\s/g, ' ')}. It is yours to change.`,
      '// @ts-nocheck: remove this line if you have installed @types/k6.',
      "import { check } from 'k6';",
      login?.basic && "import encoding from 'k6/encoding';",
      "import http from 'k6/http';",
    ],
    [
      `const BASE_URL = __ENV.BASE_URL || ${oneLine(baseUrl)};`,
      hasWrites &&
        '// The script writes only to the copy of your Compose project that Gameday starts, unless you allow more.',
      hasWrites && "const MAY_WRITE = __ENV.GAMEDAY_COPY === 'true' || __ENV.ALLOW_WRITES === 'true';",
      required.length > 0 && `if (${anyMissing(required)}) {\n  throw new Error(${oneLine(demand(required))});\n}`,
    ],
    [
      'export const options = {',
      `  scenarios: {\n    load: { executor: 'constant-arrival-rate', rate: ${rate}, duration: '30s', preAllocatedVUs: 50 },\n  },`,
      "  thresholds: { checks: ['rate>0.99'] },",
      '  maxRedirects: 0,',
      baseUrl.startsWith('https://localhost') && '  insecureSkipTLSVerify: true,',
      '};',
    ],
    iterationLines(script),
    login === undefined ? [] : loginLines(login, needsOf(steps)),
    sendLines(script, hasWrites),
    [usage(steps)('redirect') && IS_AS_RECORDED],
    [needsOf([steps, login]).length > 0 && TAKE],
    callLines(script),
    [fresh.has('word') && RANDOM_WORD],
    [fresh.has('number') && RANDOM_NUMBER],
  ];
  const texts = blocks.map((lines) => lines.filter((line) => typeof line === 'string').join('\n'));
  return `${texts.filter(Boolean).join('\n\n')}\n`;
}

type Lines = readonly (string | false | undefined)[];

function anyMissing(variables: readonly Variable[]): string {
  return variables.map(({ name }) => `!__ENV.${name}`).join(' || ');
}

function freshIn(part: unknown): Set<string> {
  return new Set(slotsIn(part).flatMap((slot) => ('fresh' in slot ? slot.fresh : [])));
}

function wordLine(part: unknown): string | false {
  return freshIn(part).has('word') && '  const word = randomWord();';
}

function identifier(name: string): string {
  return TAKEN.includes(name) ? `${name}Value` : name;
}

/**
 * @param local the variables that the function has copied into constants
 * @param ofSession the values that it takes from the login
 */
function slotTexts(local: readonly Variable[], ofSession: readonly string[] = []): SlotText {
  return (slot) => {
    if ('captured' in slot)
      return ofSession.includes(slot.captured) ? `session.values.${slot.captured}` : identifier(slot.captured);
    if ('fresh' in slot) return FRESH[slot.fresh];
    return local.some(({ name }) => name === slot.variable) ? camelCase(slot.variable) : `__ENV.${slot.variable}`;
  };
}

function hasSession(login: Login | undefined): boolean {
  return login !== undefined && (login.steps.length > 0 || login.signUp !== undefined);
}

function iterationLines({ steps, login }: Script): Lines {
  const slotText = slotTexts([], capturedBy(login?.steps ?? []));
  const lines = steps.flatMap((step) => stepLines('send', step, needsOf(steps), slotText));
  if (!hasSession(login)) return ['export default function () {', wordLine(steps), ...lines, '}'];
  const start = ['let session;', '', 'export function setup() {', '  return logIn();', '}', ''];
  return [...start, 'export default function (first) {', '  session ??= first;', wordLine(steps), ...lines, '}'];
}

/** @param used the names of the values that the iteration uses */
function loginLines(login: Login, used: readonly string[]): Lines {
  const { signUp, steps, basic, query, cookies } = login;
  const local = signUp === undefined ? [] : login.variables.filter(({ throwaway }) => throwaway);
  const slotText = slotTexts(local);
  const pair = basic && literal(new Template(...basic.username.parts, ':', ...basic.password.parts), slotText);
  const headers = pair
    ? { ...login.headers, Authorization: new Code(`\`Basic \${encoding.b64encode(${pair})}\``) }
    : login.headers;
  const kept = capturedBy(steps).flatMap((name) =>
    used.includes(name) ? [[name, new Template({ captured: name })]] : [],
  );
  const credentials = { headers, query, cookies, values: kept.length === 0 ? undefined : Object.fromEntries(kept) };
  if (!hasSession(login)) return [`const session = ${literal(credentials, slotText, '', 18)};`];
  const newUser = signUp && [
    '  // Without a user of yours, the script registers one.',
    `  const isNewUser = ${anyMissing(local)};`,
    `  if (isNewUser && !MAY_WRITE) {\n    throw new Error(${oneLine(demand(local))});\n  }`,
    ...local.map(
      ({ name, throwaway }) =>
        `  const ${camelCase(name)} = isNewUser ? ${literal(throwaway, slotText)} : __ENV.${name};`,
    ),
    `  if (isNewUser) {\n    ${callText('mustCall', signUp, slotText, '    ')};\n  }`,
  ];
  return [
    'function logIn() {',
    wordLine([signUp, steps, local]),
    ...(newUser ?? []),
    ...steps.flatMap((step) => stepLines('mustCall', step, needsOf([steps, credentials]), slotText)),
    `  return ${literal(credentials, slotText, '  ', 10)};`,
    '}\n',
    'function mustCall(name, request) {',
    '  const response = call(name, request);',
    '  if (response.error_code) throw new Error(`The login failed: ${name} answered ${response.status}.`);',
    '  return response;',
    '}',
  ];
}

/** @param used the names of the values that other steps use */
function stepLines(verb: string, step: Step, used: readonly string[], slotText: SlotText): string[] {
  const captures = (step.captures ?? []).filter(({ name }) => used.includes(name));
  const call = (before: string) => callText(verb, step, slotText, '  ', before.length);
  if (captures.length === 0) return [`  ${call('')};`];
  const response = `${captures[0]!.name}Response`;
  const constants = captures.map(({ name, places }) => {
    const [before, after] = takingTexts(name, places[0]!, slotText);
    const start = `const ${identifier(name)} = ${before}`;
    return `  ${start}${captures.length === 1 ? call(start + after) : response}${after};`;
  });
  return captures.length === 1 ? constants : [`  const ${response} = ${call(`const ${response} = `)};`, ...constants];
}

/** Returns what stands before and after a response in the expression that takes a value from it. */
function takingTexts(name: string, place: Place, slotText: SlotText): [string, string] {
  const taking = (from: string): [string, string] => [`take('${name}', `, `, ${from})`];
  if ('sent' in place) return ['', ` && ${literal(place.sent, slotText)}`];
  if ('json' in place) return taking(oneLine(place.json));
  if ('cookie' in place) return taking(`({ cookies }) => cookies${access(place.cookie)}.at(-1).value`);
  if ('location' in place) return taking("({ headers }) => headers.Location.split('/').filter(Boolean).pop()");
  // k6 spells the name of a header as Go does.
  const header = place.header.toLowerCase().replaceAll(/(^|-)./g, (start) => start.toUpperCase());
  return taking(`({ headers }) => headers${access(header)}`);
}

function callText(verb: string, step: Step, slotText: SlotText, indent: string, taken = 0): string {
  const start = `${verb}(${oneLine(nameOf(step))}`;
  const request = literal(requestOf(step, slotText), slotText, indent, indent.length + taken + start.length + 4);
  return request === '{}' ? `${start})` : `${start}, ${request})`;
}

/** Returns the second argument of `send`. It has a `path` only if filling in the route does not give it. */
function requestOf(step: Step, slotText: SlotText = String) {
  const { route, body, redirect, location } = step;
  const path = typeof step.path === 'string' ? new Template(step.path) : step.path;
  const shape = path.parts.map((part) => (typeof part === 'string' ? part : '{}')).join('');
  const isRoute = shape === route.replaceAll(/\{[^}]*\}/g, '{}');
  const ids = isRoute ? slotsIn(path).map((slot) => new Template(slot)) : [];
  const needs = needsOf(step).filter((name) => !needsOf(ids).includes(name));
  const unlessEmpty = <Given extends object>(given: Given | undefined) =>
    Object.keys(given ?? {}).length === 0 ? undefined : given;
  return {
    ids: unlessEmpty(ids),
    path: isRoute ? undefined : new Code(literal(path, (slot) => `encodeURIComponent(${slotText(slot)})`)),
    needs: unlessEmpty(needs.map((captured) => new Template({ captured }))),
    query: unlessEmpty(step.query),
    headers: unlessEmpty(step.headers),
    ...body,
    redirect,
    location,
  };
}

/** Returns whether any of the steps has a field in its request. */
function usage(steps: readonly (Step | undefined)[]): (field: string) => boolean {
  const requests = steps.flatMap((step) => (step === undefined ? [] : requestOf(step)));
  return (field) => requests.some((request) => Reflect.get(request, field) !== undefined);
}

function sendLines({ steps, login }: Script, hasWrites: boolean): Lines {
  const uses = usage(steps);
  const needed = ['ids', 'needs'].filter(uses).map((field) => `...(request.${field} ?? [])`);
  // Many proxies answer with the front end when they cannot reach the API.
  const isApi = steps.every((step) => step.isApi);
  const call = `call(name, request${login === undefined ? '' : ', session'})`;
  return [
    '/** Sends a request and checks its status. Returns the response if it has succeeded. */',
    'function send(name, request = {}) {',
    hasWrites && '  if (!MAY_WRITE && !/^(GET|HEAD) /.test(name)) return undefined;',
    needed.length > 0 &&
      `  // An earlier request may have failed, or a list may have been empty.\n  if ([${needed.join(', ')}].some((id) => id == null)) return undefined;`,
    `  ${hasSession(login) ? 'let' : 'const'} response = ${call};`,
    hasSession(login) && `  if (response.status === 401) {\n    session = logIn();\n    response = ${call};\n  }`,
    `  const succeeds = ({ status }) => ${uses('redirect') ? `(${SUCCESS}) || isAsRecorded(response, request)` : SUCCESS};`,
    isApi && "  const isPage = /html/.test(response.headers['Content-Type']) && /^\\s*</.test(response.body);",
    `  return check(response, { [\`\${name} succeeds\`]: ${isApi ? '!isPage && succeeds(response)' : 'succeeds'} }) ? response : undefined;`,
    '}',
  ];
}

function callLines({ steps, login }: Script): Lines {
  const uses = usage([...steps, ...(login?.steps ?? []), login?.signUp]);
  const hasQuery = uses('query') || login?.query !== undefined;
  const both = (field: string) => `{ ${login === undefined ? '' : `...credentials.${field}, `}...request.${field} }`;
  const filled = uses('ids') ? 'route.replace(/{.*?}/g, () => encodeURIComponent(ids.shift()))' : 'route';
  const bodies = [
    ...(uses('json') ? ['JSON.stringify(request.json)'] : []),
    ...['form', 'text'].filter(uses).map((field) => `request.${field}`),
  ];
  const query = hasQuery ? ' + (query && `?${query}`)' : '';
  const cookies = login?.cookies === undefined ? '' : ', cookies: credentials.cookies';
  return [
    `function call(name, request = {}${login === undefined ? '' : ', credentials = {}'}) {`,
    '  const [method, route] = name.split(/ (.*)/);',
    uses('ids') && '  const ids = [...(request.ids ?? [])];',
    `  const path = ${uses('path') ? 'request.path ?? ' : ''}${filled};`,
    hasQuery && `  const query = Object.entries(${both('query')})${QUERY_TEXT}`,
    `  const headers = ${both('headers')};`,
    uses('json') && "  if ('json' in request) headers['Content-Type'] ??= 'application/json';",
    `  const body = ${[...bodies, 'null'].join(' ?? ')};`,
    '  // With a name, all ids of a route share their series.',
    `  return http.request(method, BASE_URL + path${query}, body, { headers${cookies}, tags: { name: route } });`,
    '}',
  ];
}
