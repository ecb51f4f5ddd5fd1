// Jest gives each test file a new context, and compiles every module again for it. This lets a worker compile each only once.
const { cachedDataVersionTag } = require('node:v8');
const vm = require('node:vm');

const { compileFunction, SourceTextModule } = vm;

/** V8 does not cache a CommonJS module that has a callback for `import()`. So only modules that may call it get one. */
vm.compileFunction = (source, parameters, options) =>
  compileFunction(
    source,
    parameters,
    /\bimport\s*[(/]/.test(source) ? options : { ...options, importModuleDynamically: undefined },
  );

/** The code of each ES module, by its identifier. V8 refuses code from before a change of its flags, which the tag shows. */
const compiled = new Map();

vm.SourceTextModule = class extends SourceTextModule {
  constructor(source, options) {
    const tag = cachedDataVersionTag();
    const known = compiled.get(options.identifier);
    const cachedData = known?.source === source && known.tag === tag ? known.cachedData : undefined;
    super(source, { ...options, cachedData });
    if (!cachedData) compiled.set(options.identifier, { source, tag, cachedData: this.createCachedData() });
  }
};
