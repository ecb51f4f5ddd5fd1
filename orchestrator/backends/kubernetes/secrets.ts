export { learnObjects } from '../../inputs/secrets/kubernetes.ts';
