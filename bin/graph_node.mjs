#!/usr/bin/env node
import { runEntry } from './entry.mjs';

await runEntry('services/graph/main.ts');
