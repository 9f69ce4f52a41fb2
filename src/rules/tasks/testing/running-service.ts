// The service `app` in a running swarm, as the input of a table. All times are seconds.
import type { Mount, Node, Service, SwarmInfo, Task, TaskSpec } from '../../../api';
import { runTaskRules } from '../../../diagnosis/run-rules';
import type { Row as TaskRow } from '../../../diagnosis/testing/problems';
import type { ServiceFacts } from '../../../diagnosis/testing/timeline';
import { at, serviceOf, swarmAt, taskOf } from '../../../diagnosis/testing/timeline';
import { english } from '../../../formats/message';
import type { Observation } from '../../../observation/observation';
import { tasksByService } from '../../../observation/observation';
import { serviceViewOf } from '../../../observation/slots';
import type { ServiceProblem } from '../../../observation/swarm-problem';
import type { Cause } from '../../cause';
import type { Sign } from '../../in-swarm';

export type { TaskRow };

interface ServiceInput {
  readonly service?: ServiceFacts;
  /** Replaces fields of the service that the swarm has stored. */
  readonly stored?: Partial<Service>;
  readonly tasks: readonly TaskRow[];
}

export interface RunningService extends ServiceInput {
  readonly now: number;
  readonly others?: Readonly<Record<string, ServiceInput>>;
  /** By default, the swarm has the nodes `up`, `down` and `drained`. */
  readonly swarm?: Partial<Observation>;
}

export function observe({ now, others, swarm, ...app }: RunningService): Observation {
  const built = Object.entries({ app, ...others }).map(([name, { service: facts, stored, tasks }]) => {
    const service = { ...serviceOf(name, facts), ...stored };
    return { service, tasks: tasks.map((row) => taskOf(service, ...row)) };
  });

  const services = built.map(({ service }) => service);
  const tasks = built.flatMap((one) => one.tasks);
  return { ...swarmAt(now, services, tasks), ...swarm };
}

export const diagnose = (service: Service, swarm: Observation): ServiceProblem[] =>
  runTaskRules(serviceViewOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm));

/** Returns `LEVEL: MESSAGE`, and a line for each other part of a problem. An absent part is `none`. */
export function describeSign(sign: Sign & Partial<Pick<ServiceProblem, 'reason'>>): string {
  const parts = {
    [sign.level]: english(sign.message),
    REASON: sign.reason && english(sign.reason),
    EVIDENCE: sign.evidence.map(english).join(' '),
    FIX: english(sign.fix),
    RUN: sign.command,
    TASK: sign.task,
    CAUSE: sign.cause,
    SERVICES: sign.serviceIDs?.join(', '),
  };
  return Object.entries(parts)
    .map(([name, text]) => `${name}: ${text || 'none'}\n`)
    .join('');
}

/** Finds one cause's problems of `app`. The other rules run too, because a rule may build on theirs or give way to them. */
export const inTasks =
  ({ code }: Cause) =>
  (input: RunningService): string[] => {
    const swarm = observe(input);
    return (swarm.services ?? [])
      .slice(0, 1)
      .flatMap((app) => diagnose(app, swarm))
      .filter((problem) => problem.code === code)
      .map(describeSign);
  };

/** Matches a problem whose text doesn't have these words. */
export const without = (words: string): RegExp => new RegExp(`^(?!.*${RegExp.escape(words)})`, 's');

/** Tasks that exit one after the other, and the next one, which waits for its restart delay. */
export function exits(status: number, { count = 3, from = 0, each = 6 } = {}): TaskRow[] {
  const starts = Array.from({ length: count }, (_, index) => from + index * each);
  const end = from + count * each;
  return [...starts.map((start): TaskRow => [status, start, start + each]), ['ready', end, end]];
}

/** A task that has ended with an error of the engine, and has no container. */
export function endedWith(State: 'failed' | 'rejected', Err: string, from: number, to: number, more = {}): TaskRow {
  return [State, from, to, { Status: { State, Err, Timestamp: at(to) }, ...more }];
}

/** A task that its node has rejected at the second 51. */
export const rejected = (error: string, more: Partial<Task> = {}): TaskRow =>
  endedWith('rejected', error, 50, 51, more);

export const readyNode = (ID: string, more: Partial<Node> = {}): Node => ({
  ID,
  Version: { Index: 1 },
  CreatedAt: at(-300_000),
  UpdatedAt: at(-300_000),
  Spec: { Role: 'worker', Availability: 'active' },
  Status: { State: 'ready' },
  Description: { Hostname: ID, Platform: { OS: 'linux', Architecture: 'aarch64' } },
  ...more,
});

export const historyLimit = (TaskHistoryRetentionLimit: number) => ({
  swarm: { self: { Cluster: { Spec: { Orchestration: { TaskHistoryRetentionLimit } } } } as SwarmInfo },
});

const rows: Mount = { Type: 'volume', Source: 'rows', Target: '/var/lib/postgresql/data' };
export const database: TaskSpec = { ContainerSpec: { Image: 'postgres:17', Mounts: [rows] } };
export const limited: TaskSpec = { Resources: { Limits: { MemoryBytes: 64 * 1024 ** 2 } } };
export const startFirst = { UpdateConfig: { Parallelism: 1, Order: 'start-first' } } as const;
export const globalMode = { Mode: { Global: {} } };
export const jobMode = { Mode: { ReplicatedJob: {} } };
