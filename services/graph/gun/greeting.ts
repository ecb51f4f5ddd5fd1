import type { Logger } from '../../kit/logger.ts';

/** GUN prints a greeting when it is loaded. Its authors want that to be seen, so it goes to the log. */
export async function greeted<Module>(logger: Logger, load: () => Promise<Module>): Promise<Module> {
  const { log } = console;
  console.log = (text: unknown) => logger.info(String(text));
  try {
    return await load();
  } finally {
    console.log = log;
  }
}
