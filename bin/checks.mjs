#!/usr/bin/env node
import { runEntry } from './entry.mjs';

// npm skips `pretest` for users who have set ignore-scripts.
await import('./install.mjs');
await runEntry('dev/checks/run.ts');
