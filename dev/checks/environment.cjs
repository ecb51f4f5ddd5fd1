// Jest's environment for Node, which also provides the programs that a test file needs.
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

// No test downloads Grafana or starts an installed one. Those about Grafana name a stand-in.
process.env.GAMEDAY_GRAFANA = 'off';

/**
 * A global name is slow to look up in jest's sandbox, so these are declared as constants in it. Jest's option
 * `sandboxInjectedGlobals` does the same, but only for CommonJS.
 */
const FREQUENT_GLOBALS = [
  ...['Array', 'BigInt', 'Boolean', 'Error', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Promise', 'Set', 'String'],
  ...['Buffer', 'DataView', 'Float64Array', 'Int32Array', 'Symbol', 'Uint8Array', 'Uint16Array', 'Uint32Array'],
];

module.exports = class extends TestEnvironment {
  #testPath;

  constructor(config, context) {
    super(config, context);
    this.#testPath = context.testPath;
  }

  /** No test's time limit runs yet, so a build may take its time. */
  async setup() {
    await super.setup();
    runInContext(`const { ${FREQUENT_GLOBALS.join(', ')} } = globalThis;`, this.getVmContext());
    const { readNeeds, withheldPrograms } = await import('./needs.ts');
    Object.assign(this.global.process.env, withheldPrograms(this.#testPath));
    const { programs } = readNeeds(this.#testPath);
    if (programs.length > 0) await (await import('../../tools/obtain.ts')).obtain(programs);
  }
};
