/**
 * The tag that `loadtests/addresses.ts` gives to the HTTP requests of a user's script, such as `http://127.0.0.1:8080`.
 */
export const ADDRESS_TAG = 'gameday_address';
/** The value of that tag in setup() and teardown(). */
export const OUTSIDE_LOAD = 'setup';
