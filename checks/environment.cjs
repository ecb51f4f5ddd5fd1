// Jest's environment for Node, with global names as fast as in a program: Jest's own passes each look at `Math` or `Uint8Array`
// through a proxy, which makes computing tests several times slower.
const vm = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');
require('./compile_once.cjs');

const { createContext } = vm;

// No test downloads Grafana or starts an installed one. Those about Grafana name a stand-in.
process.env.GAMEDAY_GRAFANA = 'off';

module.exports = class extends TestEnvironment {
  #testPath;

  constructor(config, context) {
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
    try {
      super(config, context);
    } finally {
      vm.createContext = createContext;
    }
    this.#testPath = context.testPath;
  }

  /** Obtains the programs that the file needs. No test's time limit runs yet, so a build may take its time. */
  async setup() {
    await super.setup();
    const { programs } = (await import('./needs.ts')).readNeeds(this.#testPath);
    if (programs.length > 0) await (await import('../tools/obtain.ts')).obtain(programs);
  }
};
