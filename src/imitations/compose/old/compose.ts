import { Api } from '../../../terminal/docker/api';
import type { Cli } from '../../../terminal/docker/cli';
import { currentContext } from '../../../terminal/docker/context/store';
import type { HostOutput, HostProcess } from '../../../terminal/host-process';
import type { Own } from '../engine/containers';
import { containersOf, containersOfServices } from '../engine/containers';
import { LineProgress } from './progress';
import type { OldProject, ProjectService } from './project';

/** The imitated version of `docker-compose`. */
export const version = '1.29.2';

/** The state of one `docker-compose` invocation: the project, the engine and the progress output. */
export class Compose {
  readonly progress: LineProgress;

  constructor(
    readonly process: HostProcess,
    readonly project: OldProject,
    readonly api: Api,
    readonly cli: Cli,
  ) {
    this.progress = new LineProgress(process.stderr, 'the default driver');
  }

  get stdout(): HostOutput {
    return this.process.stdout;
  }

  /** Returns a copy whose requests Ctrl-C doesn't cancel, for cleanup that must finish. */
  undisturbed(): Compose {
    const api = new Api(this.api.engine, this.api.address, new AbortController().signal);
    return new Compose(this.process, this.project, api, this.cli);
  }

  warn(text: string): void {
    const { stderr } = this.process;
    const colour = stderr.isTerminal ? '\x1b[33mWARNING\x1b[0m: ' : '';
    stderr.write(`${colour}${text}\n`);
  }

  nameOf(service: string, number: number | string): string {
    return [this.project.name, service, number].join('_');
  }

  /** Lists the project's containers, sorted by service and number. Those of `run` are included only with `oneoff`. */
  async containers(options: { readonly oneoff?: boolean; readonly services?: readonly string[] } = {}): Promise<Own[]> {
    const all = await containersOf(this.api, this.project.name);
    return containersOfServices(all, options.services ?? []).filter(({ oneoff }) => options.oneoff || !oneoff);
  }

  /**
   * Returns the named services (all if none is named) in start order, by default with their dependencies. Throws for an
   * unknown name.
   */
  services(names: readonly string[], withNeeded = true): readonly ProjectService[] {
    const { order } = this.project;
    if (names.length === 0) return order;
    const wanted = new Set<string>();
    const add = (name: string): void => {
      const found = order.find((one) => one.name === name);
      if (!found) throw new NoService(name);
      if (withNeeded) found.after.forEach(add);
      wanted.add(name);
    };
    names.forEach(add);
    return order.filter(({ name }) => wanted.has(name));
  }
}

export class NoService extends Error {
  constructor(name: string) {
    super(`No such service: ${name}`);
  }
}

/** Returns the API client for the engine that the environment or Docker's current context selects. */
export async function apiOf(cli: Cli): Promise<Api> {
  const { process } = cli;
  if (process.isReal || (await currentContext(cli)) !== 'default') return cli.api();
  const address = process.env.DOCKER_HOST;
  return new Api(process.engine(address), address, process.signal);
}
