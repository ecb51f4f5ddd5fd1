/** Knows the methods of each path, to tell a wrong method (405) from an unknown path (404). */
export class RouteTable {
  readonly #routes: { readonly pattern: RegExp; readonly methods: readonly string[] }[] = [];

  /** @param url a pattern with `:parameters`, e.g. `/api/kv/:id` */
  add(url: string, methods: readonly string[]): void {
    this.#routes.push({ pattern: compileRoutePattern(url), methods });
  }

  /** Returns the sorted methods of a path without its query, or none if no route has that path. */
  allowedMethods(path: string): readonly string[] {
    const methods = this.#routes.filter(({ pattern }) => pattern.test(path)).flatMap((route) => route.methods);
    return [...new Set(methods)].sort();
  }
}

/** Returns an expression that matches the paths of a route, with a group for each parameter. */
export function compileRoutePattern(url: string): RegExp {
  const parts = url.split('/').map((part) => (part.startsWith(':') ? '([^/]+)' : part.replaceAll(/[^\w-]/g, '\\$&')));
  return new RegExp(`^${parts.join('/')}$`);
}
