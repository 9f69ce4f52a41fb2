import type { Task } from '../src/api';
import { EngineClient } from '../src/client/engine-client';
import { InProcessTransport } from '../src/client/in-process';
import type { EngineRequest, EngineResponse } from '../src/simulation/engine/http';

const at = '2026-01-01T00:00:00.000000000Z';
const id = (kind: string, index: number): string => `${kind}${String(index).padStart(24, '0')}`;

/** A large fake cluster that answers list requests as the simulation does, and replaces tasks on demand. */
export class PlayedCluster {
  readonly client = new EngineClient(new InProcessTransport('played', (request) => this.#answer(request)));
  readonly #nodes: object[];
  readonly #services: { readonly ID: string }[];
  readonly #tasks: Task[][];
  readonly #specs: object[];
  readonly #nodeCount: number;
  #write: (line: string) => void = () => {};
  #made = 0;

  constructor(nodes: number, services: number, tasks: number) {
    this.#nodeCount = nodes;
    this.#nodes = Array.from({ length: nodes }, (_, index) => ({
      ID: id('n', index),
      Version: { Index: 1 },
      CreatedAt: at,
      UpdatedAt: at,
      Spec: { Role: index < 3 ? 'manager' : 'worker', Availability: 'active' },
      Description: { Hostname: `swarm-${index + 1}`, Platform: { Architecture: 'x86_64', OS: 'linux' } },
      Status: { State: 'ready', Addr: `10.1.${index >> 8}.${index & 255}` },
      ...(index < 3 && { ManagerStatus: { Leader: index === 0, Reachability: 'reachable' } }),
    }));
    const each = Math.floor(tasks / services);
    this.#specs = Array.from({ length: services }, () => ({ ContainerSpec: { Image: 'nginx:1.27' }, ForceUpdate: 0 }));
    this.#services = this.#specs.map((TaskTemplate, index) => ({
      ID: id('s', index),
      Version: { Index: 1 },
      CreatedAt: at,
      UpdatedAt: at,
      Spec: { Name: `service-${index + 1}`, TaskTemplate, Mode: { Replicated: { Replicas: each } } },
      Endpoint: {},
      ServiceStatus: { RunningTasks: each, DesiredTasks: each, CompletedTasks: 0 },
    }));
    this.#tasks = this.#services.map((_, service) =>
      Array.from({ length: each }, (__, slot) => this.#task(service, slot)),
    );
  }

  /** Replaces `count` tasks, taking the services in turn. */
  change(count: number): void {
    const changed = new Set<string>();
    for (let index = 0; index < count; index++) {
      const service = this.#made % this.#services.length;
      const tasks = this.#tasks[service]!;
      const slot = Math.floor(this.#made / this.#services.length) % tasks.length;
      tasks[slot] = this.#task(service, slot);
      changed.add(this.#services[service]!.ID);
    }
    for (const ID of changed) {
      const event = { Type: 'service', Action: 'update', Actor: { ID, Attributes: {} }, scope: 'swarm' };
      this.#write(`${JSON.stringify({ ...event, time: 0, timeNano: 0 })}\n`);
    }
  }

  #task(service: number, slot: number): Task {
    const made = this.#made++;
    return {
      ID: id('t', made),
      Version: { Index: made },
      CreatedAt: at,
      UpdatedAt: at,
      Labels: {},
      Spec: this.#specs[service]!,
      ServiceID: id('s', service),
      Slot: slot + 1,
      NodeID: id('n', made % this.#nodeCount),
      Status: {
        Timestamp: at,
        State: 'running',
        Message: 'started',
        ContainerStatus: { ContainerID: id('c', made), PID: made, ExitCode: 0 },
        PortStatus: {},
      },
      DesiredState: 'running',
    };
  }

  async #answer({ path }: EngineRequest): Promise<EngineResponse> {
    const [route = '', query] = path.replace(/^\/v\d\.\d+/, '').split('?');
    const filters = JSON.parse(new URLSearchParams(query).get('filters') ?? '{}') as Record<string, string[] | object>;
    const wanted = (name: string): Set<string> | undefined => {
      const values = filters[name];
      return values && new Set(Array.isArray(values) ? values : Object.keys(values));
    };
    const ok = (json: unknown, lasting = false): EngineResponse => ({ status: 200, headers: {}, json, lasting });
    switch (route) {
      case '/info':
        return ok({ Name: 'swarm-1', Swarm: { LocalNodeState: 'active', ControlAvailable: true } });
      case '/nodes':
        return ok(this.#nodes);
      case '/services': {
        const ids = wanted('id');
        return ok(ids ? this.#services.filter(({ ID }) => ids.has(ID)) : this.#services);
      }
      case '/tasks': {
        const ids = wanted('service');
        return ok(this.#tasks.filter((_, index) => !ids || ids.has(this.#services[index]!.ID)).flat(), true);
      }
      case '/events':
        return {
          status: 200,
          headers: {},
          stream: (sink) => {
            this.#write = (line) => sink.write(line);
          },
        };
      case '/lab/clock':
        return ok({ now: at, speed: 1, paused: false });
      default:
        return ok([]);
    }
  }
}
