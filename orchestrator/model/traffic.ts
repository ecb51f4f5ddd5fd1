/**
 * The tag that `loadtests/addresses.ts` gives to the HTTP requests of a user's script, such as `http://127.0.0.1:8080`.
 */
export const ADDRESS_TAG = 'gameday_address';
/** The value of that tag in setup() and teardown(). */
export const OUTSIDE_LOAD = 'setup';
/** The tag that holds a request's path, without ids, if the script has turned the tags `name` and `url` off. */
export const PATH_TAG = 'gameday_path';

export type Tags = Readonly<Record<string, string | undefined>>;
