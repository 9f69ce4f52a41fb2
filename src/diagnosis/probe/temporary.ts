import type { ContainerSpec, ServiceSpec, TaskSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRefusal } from '../../client/transport';
import { probeLabel } from '../../observation/probed';

export const probeImage = 'busybox:latest';

export interface RunOptions {
  /** An image with BusyBox. */
  readonly image?: string | undefined;
  /** Aborts the run. The run's temporary objects are still removed. */
  readonly signal?: AbortSignal | undefined;
  /** Waits for this many milliseconds of the swarm's time. The default sleeps in real time. */
  readonly pause?: ((milliseconds: number) => Promise<unknown>) | undefined;
}

/** Thrown if a probe's temporary objects couldn't be removed. The message has the commands that remove them. */
export class LeftBehind extends Error {}

const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Awaits work that needs the swarm's clock. A swarm with its own `pause` has a clock that moves only then. */
export async function whileTimePasses<T>(work: Promise<T>, { pause }: RunOptions): Promise<T> {
  const done = work.then(() => true).catch(() => true);
  while (pause && !(await Promise.race([done, sleep(0)]))) await pause(100);
  return work;
}

export const newRunName = (): string => `swarmscope-probe-${crypto.randomUUID().slice(0, 8)}`;

/** Creates the objects of one probe, all with its name and label, and removes exactly those. */
export class TemporaryRun {
  readonly #tried = new Set<'service' | 'network'>();

  constructor(
    private readonly client: EngineClient,
    private readonly name: string,
    private readonly options: RunOptions & { readonly pings?: boolean },
  ) {}

  async createNetwork(): Promise<string> {
    const request = {
      Name: this.name,
      Labels: { [probeLabel]: this.name },
      Driver: 'overlay',
      Internal: true,
      CheckDuplicate: true,
    };
    return (await this.#create('network', () => this.client.networks.create(request))).Id;
  }

  /** Creates a service whose tasks run a script once, without mounts. Only a run that pings has root and a capability. */
  async createService(
    Mode: ServiceSpec['Mode'],
    script: string,
    container: Pick<ContainerSpec, 'Env' | 'DNSConfig'>,
    task: Pick<TaskSpec, 'Networks' | 'Placement'>,
    EndpointSpec: ServiceSpec['EndpointSpec'] = { Mode: 'dnsrr' },
  ): Promise<string> {
    const spec: ServiceSpec = {
      Name: this.name,
      Labels: { [probeLabel]: this.name },
      Mode,
      EndpointSpec,
      TaskTemplate: {
        ...task,
        ContainerSpec: {
          ...container,
          Image: this.options.image ?? probeImage,
          Command: ['sh', '-c', script],
          ...(this.options.pings ? { User: '0:0', CapabilityAdd: ['CAP_NET_RAW'] } : { User: '65534:65534' }),
          CapabilityDrop: ['ALL'],
          ReadOnly: true,
          Healthcheck: { Test: ['NONE'] },
          StopGracePeriod: 1e9,
        },
        RestartPolicy: { Condition: 'none' },
        // The results are read from the task's log, and a node's default log driver may not keep logs.
        LogDriver: { Name: 'json-file' },
      },
    };
    return (await this.#create('service', () => this.client.services.create(spec))).ID;
  }

  /**
   * Creates an object and marks it for removal. It stays marked if the request times out, since it may exist, but not
   * if the engine refuses.
   */
  async #create<T>(kind: 'service' | 'network', request: () => Promise<T>): Promise<T> {
    this.options.signal?.throwIfAborted();
    this.#tried.add(kind);
    try {
      return await request();
    } catch (error) {
      if (isRefusal(error) && error.status < 500) this.#tried.delete(kind);
      throw error;
    }
  }

  #wait(milliseconds: number): Promise<unknown> {
    return (this.options.pause ?? sleep)(milliseconds);
  }

  async pause(milliseconds: number): Promise<void> {
    await this.#wait(milliseconds);
    this.options.signal?.throwIfAborted();
  }

  /** Removes the run's objects, or throws `LeftBehind`. */
  async remove(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#removeOnce();
      } catch (error) {
        // The engine refuses to remove a network until the tasks on it have gone.
        if (attempt < (/in use|active endpoints/.test((error as Error).message) ? 60 : 2)) {
          await this.#wait(500);
          continue;
        }
        const commands = [...this.#tried].reverse().map((kind) => `docker ${kind} rm ${this.name}`);
        throw new LeftBehind(`The probe couldn't clean up (${(error as Error).message}). Run: ${commands.join('; ')}`);
      }
    }
  }

  async #removeOnce(): Promise<void> {
    const { services, networks } = this.client;
    const filters = { label: [`${probeLabel}=${this.name}`] };
    if (this.#tried.has('service')) {
      for (const { ID, Spec } of await services.list({ filters }))
        if (Spec.Name === this.name) await services.remove(ID);
      this.#tried.delete('service');
    }
    if (this.#tried.has('network')) {
      for (const { Id, Name } of await networks.list(filters)) if (Name === this.name) await networks.remove(Id);
      // Wait until the network is gone: the manager still lists it until the probe's container on the manager has
      // stopped.
      for (let look = 0; look < 30 && (await networks.list(filters)).length > 0; look++) await this.#wait(500);
    }
  }
}
