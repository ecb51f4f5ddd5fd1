// Jest begins with the largest files. These are small and take longest: begun last they would run on alone.
const { default: Sequencer } = require('@jest/test-sequencer');

const LONGEST = /(orchestrator\/(drill\/\w+\.full|scenarios\.full|smoke\.integration)|install\.full)\.test\.ts$/;

module.exports = class extends Sequencer {
  sort(tests) {
    return super.sort(tests).sort((a, b) => LONGEST.test(b.path) - LONGEST.test(a.path));
  }
};
