#!/usr/bin/env node
import { completeClone, isCompiled, runEntry } from './entry.mjs';

// `npm start` on a fresh clone. npm skips `prestart` for users who have set ignore-scripts.
if (!isCompiled && process.env.npm_lifecycle_event === 'start') await import('./install.mjs');
else await completeClone();
await runEntry('orchestrator/commands/main.ts');
