#!/usr/bin/env node
import { runUnderCurrentNode } from './handover.mjs';

// npm skips `pretest` for users who have set ignore-scripts.
await import('./install.mjs');
await runUnderCurrentNode('dev/checks/run.ts');
