/** The store for a Gameday that knows no `membership`. */
import store from './system.ts';

const { membership, ...older } = store;

export default older;
