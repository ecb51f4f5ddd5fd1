/** Remembers how the nodes, sidecars and containers of a run were started. */
import { knownSecrets } from '../../../basics/secrets/mask.ts';

export interface StartedCommand {
  /** Such as `node 0`. */
  readonly name: string;
  /** Only a container has an image. */
  readonly image?: string;
  /** The program and its arguments. */
  readonly words: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The texts of its configuration files, by name. */
  readonly files?: Readonly<Record<string, string>> | undefined;
}

export class StartedCommands {
  readonly #byText = new Map<string, StartedCommand>();

  /** Ignores a restart with the same command. */
  add(command: StartedCommand): void {
    // The command of a container may come from its image.
    if (command.image !== undefined) knownSecrets().learnWords(command.words);
    this.#byText.set(JSON.stringify(command), command);
  }

  /** Returns the commands in the order of their first starts. */
  list(): StartedCommand[] {
    return [...this.#byText.values()];
  }
}
