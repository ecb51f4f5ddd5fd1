/** What a written k6 script is made of. A source makes a plan, the trial removes what does not work, and `text.ts` prints it. */

/** A value that is known only when the script runs. */
export type Slot =
  /** What an earlier step has captured under this name. A step is skipped while one of its values is missing. */
  | { readonly captured: string }
  /** One of the plan's `variables`. */
  | { readonly variable: string }
  /** A `word` has ten lower-case letters, and is the same throughout an iteration. The others are new at each use. */
  | { readonly fresh: 'word' | 'number' | 'uuid' | 'tomorrow' };

/** Text with slots. A single slot keeps the type of its value, such as a number. It is a class, so that no JSON can pass for it. */
export class Template {
  readonly parts: readonly (string | Slot)[];

  constructor(...parts: readonly (string | Slot)[]) {
    this.parts = parts.filter((part) => part !== '');
  }
}

export type Value = null | boolean | number | string | Template | readonly Value[] | Fields;
export interface Fields {
  readonly [name: string]: Value;
}

export type Body =
  | { readonly json: Value }
  | { readonly form: Fields }
  /** Any other body. The step's `headers` have its type. */
  | { readonly text: string | Template };

/** Where a value is in a response. */
export type Place =
  /** The keys that lead to it in the JSON body, such as `['items', 0, 'id']`. */
  | { readonly json: readonly (string | number)[] }
  | { readonly header: string }
  | { readonly cookie: string }
  /** The last segment of the header `Location`. */
  | { readonly location: true }
  /** Not in the response: a value that the step has sent, and that counts once it has succeeded. */
  | { readonly sent: Value };

export interface Capture {
  /** An identifier of JavaScript in camel case, such as `itemId`. Only one step may capture it. */
  readonly name: string;
  /** The trial keeps the first place that has a value. Without a trial, the first one is used. */
  readonly places: readonly Place[];
}

export interface Step {
  /** In upper case. */
  readonly method: string;
  /** Names the request in metrics, such as `/items/{id}`. */
  readonly route: string;
  /** The path below the script's `BASE_URL`, without a query. Its text is already percent-encoded, and its slots are not. */
  readonly path: string | Template;
  /** A list repeats its parameter. */
  readonly query?: Fields | undefined;
  readonly headers?: Fields | undefined;
  readonly body?: Body | undefined;
  /** Those that no later step uses are not written. */
  readonly captures?: readonly Capture[] | undefined;
  /** The status from 300 to 399 that counts as success, besides 2xx. Redirects are not followed. */
  readonly redirect?: number | undefined;
  /** A regular expression that the path of that redirect has to match. A redirect to a login page is never a success. */
  readonly location?: string | undefined;
  /** Whether a web page is a wrong answer. Many servers send their front end for any unknown path. */
  readonly isApi?: boolean | undefined;
  /** Whether the source says that it needs the login. */
  readonly isProtected?: boolean | undefined;
  /** Of too many steps, those with the lowest rank stay, and among equals the first. The default is 0. */
  readonly rank?: number | undefined;
  /** Is tried if this step does not work, or may not be sent. */
  readonly otherwise?: Step | undefined;
}

/** A variable of the environment. The script never holds its value. */
export interface Variable {
  /** Such as `API_TOKEN`. The name of a secret has TOKEN, PASSWORD, SECRET or KEY in it, so that runs mask the value. */
  readonly name: string;
  /** Ends the sentence "Set API_TOKEN to …". */
  readonly meaning: string;
  /** The value with which `signUp` registers a user, if the variable is not set. */
  readonly throwaway?: Template | undefined;
}

/** One way to get and to send credentials. Its fields and the plan's steps can use what its steps capture. */
export interface Login {
  /** Registers a user, where writing is allowed and the variables are not set. */
  readonly signUp?: Step | undefined;
  /** They are sent before the load, and again after a 401, also by a script that only reads. */
  readonly steps: readonly Step[];
  /** These are added to each step of the plan. */
  readonly headers?: Fields | undefined;
  readonly query?: Fields | undefined;
  readonly cookies?: Fields | undefined;
  readonly basic?: { readonly username: Template; readonly password: Template } | undefined;
  readonly variables: readonly Variable[];
}

export interface LeftOut {
  /** Such as `POST /logout`. */
  readonly name: string;
  /** Requests with the same reason are listed together. */
  readonly reason: string;
}

export interface Plan {
  /** One iteration, in order. Cookies that a response sets are sent for the rest of the iteration. */
  readonly steps: readonly Step[];
  /** The trial keeps the first that works. Without a trial, the first one is used. */
  readonly logins: readonly Login[];
  /** The variables that the steps use, besides those of the login. */
  readonly variables?: readonly Variable[] | undefined;
  readonly leftOut: readonly LeftOut[];
}

/** Matches the path of a login page, by whole words. `auth` has to end it, since an application may have any page below that. */
export const LOGIN_PAGE =
  /((^|[^A-Za-z])(log|sign)|Log|Sign)[-_]?[Ii]n(?![a-z])|\b([Aa]uth(orize)?\/?$|(oauth2?|sso|OAuth2?|SSO)\b)/;
/** Matches what stands before and after the path of an address. */
export const AROUND_PATH = /^(\w+:)?\/\/[^/?#]+|[?#].*/g;

export function isLoginPage(address: string): boolean {
  return LOGIN_PAGE.test(address.replace(AROUND_PATH, ''));
}

/** Returns the variable for a secret header, cookie or parameter: `API_KEY` for `X-Api-Key`. */
export function variableFor(name: string, place: string): Variable {
  const words = name
    .toUpperCase()
    .split(/[^A-Z\d]+/)
    .filter((word) => !['', 'X', 'API'].includes(word));
  const ending = /(TOKEN|SECRET|PASSWORD)$|^KEY$/.test(words.at(-1) ?? '') ? [] : ['TOKEN'];
  return {
    name: ['API', ...words, ...ending].join('_'),
    meaning: `the value of the ${place === 'query' ? 'parameter' : place} ${name}`,
  };
}

/** Chains the different steps, of which there is at least one, by `otherwise`. */
export function withAlternatives(steps: readonly Step[]): Step {
  const distinct = new Map(steps.map((step) => [JSON.stringify({ ...step, captures: undefined }), step]));
  return [...distinct.values()].reduceRight((otherwise, step) => ({ ...step, otherwise }));
}

export function alternativesOf({ otherwise, ...step }: Step): Step[] {
  return [step, ...(otherwise === undefined ? [] : alternativesOf(otherwise))];
}

export function nameOf({ method, route }: Pick<Step, 'method' | 'route'>): string {
  return `${method} ${route}`;
}

export function isRead({ method }: Pick<Step, 'method'>): boolean {
  return method === 'GET' || method === 'HEAD';
}

/** Returns the slots in any part of a plan, apart from those of alternatives. */
export function slotsIn(part: unknown): Slot[] {
  if (part instanceof Template) return part.parts.filter((each) => typeof each !== 'string');
  if (typeof part !== 'object' || part === null) return [];
  return Object.entries(part).flatMap(([key, inner]) => (key === 'otherwise' && 'route' in part ? [] : slotsIn(inner)));
}

export function capturedBy(steps: readonly Step[]): string[] {
  return steps.flatMap(({ captures = [] }) => captures.map(({ name }) => name));
}

/** Returns the names of the captured values that a part of a plan uses. */
export function needsOf(part: unknown): string[] {
  return [...new Set(slotsIn(part).flatMap((slot) => ('captured' in slot ? slot.captured : [])))];
}
