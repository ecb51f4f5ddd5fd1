import { join } from 'node:path';
import { type Flags, NodeProcess } from '../../kit/testing/node_process.ts';
import type { NodeStatus } from '../api.ts';

/** A real `stress_node`, started as a person would start it. */
export class StressNode extends NodeProcess {
  constructor(flags: Flags, baseDirectory: string) {
    super(join(import.meta.dirname, '../../../bin/stress_node.mjs'), flags, { STRESS_TEST_DATA: baseDirectory });
  }

  async status(): Promise<NodeStatus> {
    return (await (await fetch(`${this.url}/status`)).json()) as NodeStatus;
  }
}
