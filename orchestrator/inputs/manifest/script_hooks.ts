/** Preloaded into the process of a script (`node --import`), so that it can import `gameday/…` wherever it is. */
import module from 'node:module';
import { pathToFileURL } from 'node:url';
import { OWN_MODULES } from './own_modules.ts';

module.registerHooks({
  resolve: (specifier, context, next) => {
    const file = OWN_MODULES[specifier];
    return file === undefined ? next(specifier, context) : { url: pathToFileURL(file).href, shortCircuit: true };
  },
});
