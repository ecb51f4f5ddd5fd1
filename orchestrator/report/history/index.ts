/** Reads and keeps the history's records. Unlike the room's entry, it loads neither the judge nor the reports. */

export { type HistoryEntry, isEntry } from './entry.ts';
export { type MainFigures, mainFiguresOf, valueText } from './noise.ts';
export { entryFileOf, entryFiles, keepEntry, ROOMS, type Room, readEntry } from './store.ts';
