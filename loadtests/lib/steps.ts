/**
 * Work that has to wait, written once for k6 and for Node. It is a generator that yields whatever it waits for. In k6 a request or a
 * sleep blocks, so that is already the result. In Node it is a promise, and the caller resumes the generator with its value.
 */
export type Steps<Result = void> = Generator<unknown, Result, unknown>;

/** A result in k6, and a promise of it in Node. */
export type Later<Result> = Result | Promise<Result>;

export function* waitFor<Result>(later: Later<Result>): Steps<Result> {
  return (yield later) as Result;
}

/** Runs steps whose calls block. */
export function runBlocking<Result>(steps: Steps<Result>): Result {
  let step = steps.next();
  while (!step.done) step = steps.next(step.value);
  return step.value;
}
