// `npm run node -- FILE`: runs a TypeScript file of a clone with the Node that runs the source.
import { handOver, isCurrent, obtainSourceNode } from './handover.mjs';

handOver(isCurrent(process.version) ? process.execPath : await obtainSourceNode(), process.argv.slice(2));
