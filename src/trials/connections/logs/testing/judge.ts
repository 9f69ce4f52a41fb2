import type { ContainerSpec } from '../../../../api';
import type { Observation } from '../../../../diagnosis';
import type { LogRequest } from '../../../../observation/logs';
import type { TriedConnection } from '../../connection';
import { withLogEvidence } from '../evidence';

const now = Date.UTC(2027, 0, 1);

const toLine = ([age, text]: readonly [number, string]) => ({ time: now - age * 1_000, text });

function describeUpdate(Name: string, age: number, Labels: Running['labels']) {
  const time = new Date(now - age * 1_000).toISOString();
  return {
    UpdatedAt: time,
    UpdateStatus: { State: 'completed', StartedAt: time, CompletedAt: time },
    PreviousSpec: { Name, Labels, TaskTemplate: { ContainerSpec: { Image: 'acme/app:old' } } },
  };
}

export interface Running {
  /** The log of each task. A line has its age in seconds. A task without a log doesn't answer. */
  readonly logs?: readonly (readonly (readonly [age: number, text: string])[] | undefined)[];
  readonly age?: number;
  /** The age of each task, if they differ. */
  readonly ages?: readonly number[];
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** The labels before the update. */
  readonly earlierLabels?: Running['labels'];
  /** The seconds since the service was updated from another image. */
  readonly updated?: number;
  readonly node?: 'up' | 'other' | 'down';
  readonly spec?: Partial<ContainerSpec>;
  readonly isCut?: boolean;
  /** The lines that a cut log has before its gap. */
  readonly earlier?: readonly (readonly [age: number, text: string])[];
  readonly firstLine?: string;
  readonly driver?: string;
}

/** Judges connections by the logs of a swarm, which also has quiet services `web` and `db`. Only `db` has addresses: 10.0.0.5, and 10.0.1.N for its tasks. */
export async function judge(
  tried: readonly TriedConnection[],
  given: Readonly<Record<string, Running>> = {},
  { searches = false, isWait = false } = {},
) {
  const running = Object.entries<Running>({ web: {}, db: {}, ...given });
  const services = running.map(([Name, { spec, logs, updated, labels, earlierLabels }]) => ({
    ID: Name,
    CreatedAt: new Date(0).toISOString(),
    ...(updated !== undefined && describeUpdate(Name, updated, earlierLabels)),
    Spec: {
      Name,
      Labels: labels,
      Mode: { Replicated: { Replicas: logs?.length ?? 1 } },
      TaskTemplate: { ContainerSpec: { Image: 'acme/app', ...spec } },
    },
    Endpoint: { VirtualIPs: Name === 'db' ? [{ Addr: '10.0.0.5/24' }] : [] },
  }));
  const tasks = running.flatMap(
    ([name, { logs = [[]], age = 600, ages = [], node = 'up', spec, isCut = false, earlier, firstLine, driver }]) =>
      logs.map((log, index) => ({
        ID: `${name}.${index + 1}`,
        ServiceID: name,
        CreatedAt: new Date(now - (ages[index] ?? age) * 1_000).toISOString(),
        NodeID: node,
        NetworksAttachments: [{ Addresses: name === 'db' ? [`10.0.1.${index + 1}/24`] : [] }],
        DesiredState: 'running',
        Spec: { LogDriver: { Name: driver }, ContainerSpec: { Image: 'acme/app', ...spec } },
        Status: { State: 'running', Timestamp: new Date(now - (ages[index] ?? age) * 1_000).toISOString() },
        log: log && {
          isCut,
          start: firstLine ? [{ time: 0, text: firstLine }] : undefined,
          lines: log.map(toLine),
        },
        earlierLog: earlier && { isCut, lines: earlier.map(toLine) },
      })),
  );
  const images = [
    { name: 'acme/exposed:1', source: 'manager', config: { ExposedPorts: { '80/tcp': {}, '3000/tcp': {} } } },
  ];
  const swarm = { now, images, services, tasks, poweredOff: new Set(['down']) } as unknown as Observation;

  const asked: LogRequest[][] = [];
  const evidence = await withLogEvidence(
    tried,
    swarm,
    async (requests) => {
      asked.push([...requests]);
      const wanted = tasks.filter(({ ID }) => requests.some(({ id }) => id === ID));
      const asksPast = requests.some(({ part }) => part === 'start');
      return new Map(
        wanted.flatMap(({ ID, log, earlierLog }) => (log ? [[ID, (asksPast && earlierLog) || log] as const] : [])),
      );
    },
    {
      searched: searches ? (swarm.services ?? []) : [],
      deployment: isWait ? { startedAt: undefined, firstSeen: new Map() } : undefined,
    },
  );
  return { ...evidence, asked, results: evidence.tried.map(({ result }) => result) };
}
