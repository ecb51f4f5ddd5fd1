// Jest's environment for Node. It also provides the programs that a test file needs, and prints a failure when it happens.
const { relative } = require('node:path');
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');
const { keepPart, refuseSkips, titleOf } = require('./test_tree.ts');

const LINES_OF_A_FAILURE = 12;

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
  #name;
  /** `jest.ts` passes these. */
  #options;

  constructor(config, context) {
    super(config, context);
    this.#testPath = context.testPath;
    this.#name = relative(config.projectConfig.rootDir, context.testPath);
    this.#options = config.projectConfig.testEnvironmentOptions;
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

  async handleTestEvent({ name, test }, { rootDescribeBlock }) {
    if (name === 'run_start') {
      const { parts = {}, skipPolicy = { strict: false, without: [] } } = this.#options;
      if (parts[this.#name]) keepPart(rootDescribeBlock, parts[this.#name]);
      for (const title of refuseSkips(rootDescribeBlock, skipPolicy)) this.#print('skipped:', title);
    }
    // Jest shows a failure only when its file ends, which can be minutes later.
    if (name === 'test_done' && test.errors.length > 0) {
      const error = [test.errors[0]].flat()[0];
      const lines = String(error?.message ?? error).split('\n');
      this.#print('✗', [titleOf(test), ...lines.slice(0, LINES_OF_A_FAILURE)].join('\n    '));
    }
  }

  /** In a suite, a title begins with its file. */
  #print(mark, title) {
    process.stderr.write(`${mark} ${this.#name.endsWith('.suite.mjs') ? '' : `${this.#name} `}${title}\n`);
  }
};
