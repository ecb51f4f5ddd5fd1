/**
 * A second entry of this room, for the processes that only call a manifest's functions. Each trial starts them anew, and `index.ts`
 * takes several times as long to load.
 */
export { completeCommands } from './manifest/command.ts';
export { connectTo, userPlan } from './manifest/functions.ts';
export { importUserModule } from './manifest/user_module.ts';
