/** Entry point of `bombarder`. */
import { runCommandLine } from '../../../orchestrator/flags.ts';
import { createBombarder } from './program.ts';

// Connections that are kept alive must not keep the process.
process.exit(await runCommandLine(createBombarder));
