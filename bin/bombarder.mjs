#!/usr/bin/env node
import { runUnderCurrentNode } from './handover.mjs';

await runUnderCurrentNode('orchestrator/commands/kv/main.ts');
