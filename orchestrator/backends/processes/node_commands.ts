/** Asks the manifest for the commands that start one node. */
import type { ClusterPlan, NodeCommand, NodePlace, SystemManifest } from '../../../api/system.ts';

export interface Commands {
  readonly setUp: readonly NodeCommand[];
  readonly server: NodeCommand;
  readonly sidecars: ReadonlyMap<string, NodeCommand>;
}

interface Starts {
  readonly manifest: SystemManifest;
  /** The manifest of an earlier release, if that starts the server. */
  readonly earlier: SystemManifest | undefined;
}

export function commandsOf(place: NodePlace, plan: ClusterPlan, { manifest, earlier }: Starts): Commands {
  const sidecars = new Map(Object.entries(manifest.sidecars ?? {}).map(([name, make]) => [name, make(place, plan)]));
  const starter = earlier ?? manifest;
  // An earlier release may lack what it needs to trace.
  const given = earlier === undefined ? plan : { ...plan, otlpEndpoint: undefined };
  return { server: starter.start!(place, given), setUp: starter.setUp?.(place, given) ?? [], sidecars };
}

/** Returns the commands that keep running: the server's, and those of its sidecars. */
export function lastingOf({ server, sidecars }: Commands): NodeCommand[] {
  return [server, ...sidecars.values()];
}
