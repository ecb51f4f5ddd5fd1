import { run } from './command.ts';

/** kubectl, bound to one context of one kubeconfig. */
export class Kubectl {
  readonly #command: readonly string[];
  readonly #environment: NodeJS.ProcessEnv;

  constructor(path: string, kubeconfig: string, context: string) {
    this.#command = [path, `--context=${context}`];
    // Not --kubeconfig: the variable may list several files.
    this.#environment = { ...process.env, KUBECONFIG: kubeconfig };
  }

  run(parameters: readonly string[], input?: string): Promise<string> {
    return run([...this.#command, ...parameters], { input, env: this.#environment });
  }

  /** The output, or nothing when it fails: for waiting. */
  look(parameters: readonly string[]): Promise<string> {
    return this.run([...parameters, '--request-timeout=10s']).catch(() => '');
  }

  async apply(items: readonly object[]): Promise<void> {
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.run(['apply', '--server-side', '--filename=-'], list);
  }
}
