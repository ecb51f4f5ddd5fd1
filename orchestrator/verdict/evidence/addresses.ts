export * from '../../model/node_finder.ts';
