import type { Place } from './home.ts';

export const processes: Place = {
  backend: 'processes',
  prepare({ defect, environment }) {
    const group = (nodes: number, variables: string) => `nodes: ${nodes}, ports: ['http'], start(node, plan) {
      const address = (place) => place.host + ':' + place.ports.http;
      const environment = { ADDRESS: address(node), DATA: node.dataDirectory, ${variables} };
      return { command: process.execPath, arguments: ['server.mjs'], environment };
    }`;
    const variables = `...${JSON.stringify(environment)}, PEERS: plan.nodes.map(address).join()`;
    if (!defect.hasDatabase) return group(defect.nodes, variables);
    return `groups: {
      db: { takesLoad: false, ${group(1, '')} },
      store: { ${group(defect.nodes, `${variables}, DATABASE: address(plan.groups.db[0])`)} },
    }`;
  },
};
