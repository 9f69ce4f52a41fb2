import type { EngineClient } from '../../../../client/engine-client';
import type { Process } from '../../../../simulation/unix';
import { isTyped } from '../../pages/placeholders';
import type { Kind } from './kinds';
import type { PageWords } from './page-words';
import { readPageWords } from './page-words';

/**
 * The docker command in which a name or ID appears. `command` is the command to run in the container, `lines` is the
 * input typed into it, and `taken` holds the replacements of earlier arguments.
 */
export interface Use {
  readonly verb: string;
  readonly argv: readonly string[];
  readonly command: readonly string[];
  readonly lines?: string | undefined;
  readonly taken?: readonly string[];
}

/** The name or ID to use in this swarm, and the machine that has the object, if that isn't the shell's machine. */
export interface Meaning {
  readonly own: string;
  readonly machine?: string | undefined;
  readonly kind?: Kind | 'task';
}

/** The replacements chosen so far for one tutorial's IDs and names, and the recent commands that guide new ones. */
export class NameState {
  readonly page: PageWords;
  /** The replacement for each of the author's IDs, names and placeholders. */
  readonly meanings = new Map<string, Meaning>();
  /** The service whose tasks or containers the tutorial has listed since it last created a service. */
  listedService: string | undefined;
  /** The IDs of the containers that were running at the tutorial's last `docker ps`. */
  listedContainers: readonly string[] = [];
  /** The previous docker command line. */
  previousLine = '';

  /** `typed` returns the tutorial's commands without their output. */
  constructor(
    page: string,
    private readonly typed: () => string,
    readonly engine: (host: string | undefined) => EngineClient,
  ) {
    this.page = readPageWords(page);
  }

  /** Returns true if this swarm's name or ID hasn't already been used to replace one of the author's. */
  readonly isFree = (name: string): boolean =>
    ![...this.meanings].some(([word, { own }]) => own === name && word !== own);

  /** Returns true if the author typed this argument, and it didn't come from a command's output. */
  isTyped(process: Process, word: string): boolean {
    return isTyped(process, word, this.typed());
  }

  /** Returns a client for the engine that a docker command talks to. */
  clientOf({ env }: Process): EngineClient {
    return this.engine(env.get('DOCKER_HOST'));
  }

  /** Returns a client connected to a manager, because workers can't list services. */
  async managerFor(client: EngineClient): Promise<EngineClient> {
    const { ControlAvailable, RemoteManagers } = (await client.system.info()).Swarm;
    const address = RemoteManagers?.[0]?.Addr.replace(/:\d+$/, '');
    return ControlAvailable || !address ? client : this.engine(`tcp://${address}:2375`);
  }
}
