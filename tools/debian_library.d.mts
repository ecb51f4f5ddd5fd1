import type { Environment } from './places.mjs';

/**
 * Puts a shared library from the machine's apt sources beside a program, and makes the program look for it there. Throws an Error
 * that says why it cannot, or an AbortError.
 * @param library a name for which `debianPackageOf` knows the package
 */
export function addLibrary(
  program: string,
  library: string,
  options: { readonly environment: Environment; readonly signal: AbortSignal },
): Promise<void>;
