export { pidsExceptK6 } from '../../programs/k6/own_core.ts';
