import { Api } from '../../docker/api';
import type { Cli } from '../../docker/cli';
import { currentContext } from '../../docker/context/store';
import type { HostOutput, HostProcess } from '../../host-process';
import type { Own } from '../engine/containers';
import { containersOf, ofServices } from '../engine/containers';
import { LineProgress } from './progress';
import type { OldProject, ProjectService } from './project';

/** The version that is imitated. */
export const version = '1.29.2';

/** One run of docker-compose: the project, the engine, and how it tells what it does. */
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

  /** The same after Ctrl-C: what must still be done, is not broken off. */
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

  /** The containers of the project by service and number, without those of `run` unless they are wanted. */
  async containers(options: { readonly oneoff?: boolean; readonly services?: readonly string[] } = {}): Promise<Own[]> {
    const all = await containersOf(this.api, this.project.name);
    return ofServices(all, options.services ?? []).filter(({ oneoff }) => options.oneoff || !oneoff);
  }

  /** The services of these names, or all; with what they need before them. Throws for a name of none. */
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

/** The engine that Compose speaks with: that of the environment, or of docker's context. */
export async function apiOf(cli: Cli): Promise<Api> {
  const { process } = cli;
  if (process.isReal || (await currentContext(cli)) !== 'default') return cli.api();
  const address = process.env.DOCKER_HOST;
  return new Api(process.engine(address), address, process.signal);
}
