/** Goes through steps once. Of each, it keeps the first alternative that works, with the places of its values. */

import type { Iteration, Reply } from './client.ts';
import {
  AROUND_PATH,
  alternativesOf,
  capturedBy,
  isLoginPage,
  isRead,
  type LeftOut,
  nameOf,
  needsOf,
  type Step,
  slotsIn,
} from './plan.ts';

export interface PassOptions {
  /** Without it nothing is sent, and each step counts as working. */
  readonly iteration: Iteration | undefined;
  /** Whether the script will have credentials that this pass does not have. */
  readonly lacksLogin?: boolean;
  /** The steps of the login, whose values the others may use. */
  readonly before?: readonly Step[] | undefined;
  /** Whether any redirect is a success, as it is after a login form. */
  readonly isLogin?: boolean;
}

export const NEEDS_LOGIN = 'needs a login';
const NO_ANSWER = 'got no answer';
/** After this many requests without an answer, the system counts as down. Each may take ten seconds. */
const SILENCES_MAX = 4;

export class Pass {
  readonly steps: Step[] = [];
  /** These steps were kept on trust, since they need the login that is lacking. */
  readonly closed: Step[] = [];
  readonly leftOut: LeftOut[] = [];
  readonly #options: PassOptions;
  /** The values of the steps that were left out for lack of the login. */
  readonly #denied: string[] = [];
  #silences = 0;

  constructor(options: PassOptions) {
    this.#options = options;
  }

  async through(steps: readonly Step[]): Promise<this> {
    for (const step of steps) {
      const reason = await this.#keepFirst(step);
      if (reason !== undefined) this.leftOut.push({ name: nameOf(step), reason });
      if (reason === NEEDS_LOGIN) this.#denied.push(...capturedBy([step]));
    }
    return this;
  }

  /** If no alternative works, it returns what was wrong with the first. */
  async #keepFirst(step: Step): Promise<string | undefined> {
    const failures: string[] = [];
    const known = capturedBy([...(this.#options.before ?? []), ...this.steps]);
    for (const each of alternativesOf(step)) {
      if (!needsOf(each).every((name) => known.includes(name))) continue;
      const failure = await this.#keep(each);
      if (failure === undefined) return undefined;
      failures.push(failure);
      if (failure === NO_ANSWER || failure === NEEDS_LOGIN) break;
    }
    const isBehindLogin = needsOf(step).some((name) => this.#denied.includes(name));
    return failures[0] ?? (isBehindLogin ? NEEDS_LOGIN : 'no response gives the id');
  }

  async #keep(step: Step): Promise<string | undefined> {
    const { iteration, lacksLogin, isLogin, before } = this.#options;
    const lacksVariable = slotsIn(step).some((slot) => 'variable' in slot && !iteration?.variables[slot.variable]);
    const unknown = capturedBy([...((lacksLogin && before) || []), ...this.closed]);
    if (needsOf(step).some((name) => unknown.includes(name))) return iteration ? NEEDS_LOGIN : this.#trust(step);
    if (iteration === undefined) return lacksLogin && step.isProtected ? this.#trust(step) : void this.steps.push(step);
    if (lacksVariable) return this.#trust(step);
    if (this.#silences >= SILENCES_MAX) return NO_ANSWER;
    const reply = await iteration.send(step);
    if (lacksLogin && isDenied(reply)) return this.#trust(step);
    if (reply.status === 0) this.#silences++;
    const redirect = isLogin && reply.status >= 300 && reply.status < 400 ? reply.status : step.redirect;
    const failure = isLogin && reply.status === redirect ? undefined : failureOf(step, reply);
    if (failure !== undefined) return failure;
    const captures = (step.captures ?? []).flatMap(({ name, places }) => {
      const place = iteration.capture(name, places, reply);
      return place === undefined ? [] : { name, places: [place] };
    });
    this.steps.push({ ...step, redirect, captures });
    return undefined;
  }

  /** An untried read mostly works, and an untried write often does not. So a trial keeps only the reads. */
  #trust(step: Step): string | undefined {
    if (this.#options.iteration !== undefined && !isRead(step)) return NEEDS_LOGIN;
    this.steps.push(step);
    this.closed.push(step);
    return undefined;
  }
}

function failureOf({ redirect, location = '', isApi }: Step, reply: Reply): string | undefined {
  const { status, headers, text } = reply;
  if (status === 0) return NO_ANSWER;
  if (status >= 300 && status !== redirect) return `answered ${status}`;
  const isAsRecorded = new RegExp(location).test(headers.location?.replace(AROUND_PATH, '') ?? '') && !isDenied(reply);
  if (status >= 300) return isAsRecorded ? undefined : 'redirected to another page than in the recording';
  const isPage = headers['content-type']?.includes('text/html') && /^\s*</.test(text);
  return isApi && isPage ? 'answered with a web page' : undefined;
}

export function isDenied({ status, headers }: Reply): boolean {
  return status === 401 || status === 403 || (status >= 300 && isLoginPage(headers.location ?? ''));
}
