/** Merges the objectives under `ci` with those of the scenario and of its faults. */
import type { OverlaySource, ScenarioSource } from './document.ts';

type Texts = Readonly<Record<string, string>>;

/** An objective that the overlay sets to `none` is removed, also from the faults. */
export function withOverlayObjectives(source: ScenarioSource, overlay: OverlaySource): ScenarioSource {
  const merged = (written: Texts | undefined, changed: Texts | undefined) => {
    if (written === undefined && changed === undefined) return undefined;
    const entries = Object.entries({ ...written, ...changed });
    return Object.fromEntries(entries.filter(([name]) => overlay.objectives?.[name] !== 'none'));
  };
  const faults = source.faults?.map((fault) => {
    const change = overlay.faults?.find(({ name }) => name === fault.name);
    return { ...fault, objectives: merged(fault.objectives, change?.objectives) };
  });
  return { ...source, objectives: merged(source.objectives, overlay.objectives), faults };
}

/** Returns where the file states the objective that is in force. */
export function objectivePath(source: ScenarioSource, overlay: 'ci' | 'none', name: string): string[] {
  const isChanged = overlay === 'ci' && source.ci?.objectives?.[name] !== undefined;
  return isChanged ? ['ci', 'objectives', name] : ['objectives', name];
}
