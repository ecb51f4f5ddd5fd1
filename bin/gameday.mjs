#!/usr/bin/env node
import { isCompiled, runUnderCurrentNode } from './handover.mjs';

// `npm start` on a fresh clone. npm skips `prestart` for users who have set ignore-scripts.
if (!isCompiled && process.env.npm_lifecycle_event === 'start') await import('./install.mjs');
await runUnderCurrentNode('orchestrator/commands/main.ts');
