// Jest begins with the largest files. This one is small and takes longest: begun last, it would run on alone.
const { default: Sequencer } = require('@jest/test-sequencer');

const LONGEST = /tests\/runs\/smoke\.integration\.test\.ts$/;

module.exports = class extends Sequencer {
  sort(tests) {
    return super.sort(tests).sort((a, b) => LONGEST.test(b.path) - LONGEST.test(a.path));
  }
};
