export { FIGURES, type GateRecord } from '../gate/index.ts';
