// Follows logs with one stream for each service. Such a stream has new tasks too, and doesn't wait for a silent node.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Service, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { logLines, splitLine } from '../../client/log-lines';
import { unlessGone } from '../../observation/requests';
import type { TaskLine } from './backlog';
import { stampOf } from './backlog';

export interface Following {
  /** The tasks that existed before the backlog was read, and the engine's time then, in milliseconds. */
  readonly tasks: readonly Task[];
  readonly began: number;
  readonly backlog: readonly TaskLine[];
  listServices(): Promise<readonly Service[]>;
  print(line: TaskLine): Promise<void>;
  readonly signal: AbortSignal;
}

/** In milliseconds: between two looks for new services, and how far a node's clock may be behind. */
const times = { look: 2_000, skew: 60_000 };

/** Resolves when the signal aborts. Rejects if the manager no longer lists the services, or refuses a log. */
export async function followLogs(client: EngineClient, following: Following): Promise<void> {
  const { began, signal } = following;
  const tasks = new Map<string, Task | undefined>(following.tasks.map((task) => [task.ID, task]));
  const start = new Date(began).toISOString().replace('Z', '000000Z');

  // A stream repeats the lines up to these times, by task.
  const printedUntil = new Map(following.tasks.map(({ ID }) => [ID, start]));
  for (const { task, stamp } of following.backlog) if (stamp > start) printedUntil.set(task.ID, stamp);

  async function followService({ ID, Spec }: Service): Promise<void> {
    const repeatedUntil = new Map(printedUntil);
    const since = String(Math.floor((began - times.skew) / 1_000));
    const stream = client.services.logs(ID, { follow: true, timestamps: true, details: true, since, signal });

    for await (const line of logLines(stream, Spec.TaskTemplate.ContainerSpec?.TTY === true)) {
      const { taskID, text } = splitLine(line.text);
      const stamp = stampOf(line.text);
      if (!taskID || stamp <= (repeatedUntil.get(taskID) ?? '')) continue;

      if (!tasks.has(taskID)) tasks.set(taskID, await unlessGone(client.tasks.inspect(taskID)));
      const task = tasks.get(taskID) ?? ({ ID: taskID, ServiceID: ID, Spec: Spec.TaskTemplate } as Task);
      printedUntil.set(taskID, stamp);
      await following.print({ task, stamp, text });
    }
  }

  const followed = new Set<string>();
  const failure = Promise.withResolvers<never>();
  while (!signal.aborted) {
    for (const service of await Promise.race([following.listServices(), failure.promise])) {
      if (followed.has(service.ID)) continue;

      followed.add(service.ID);
      unlessGone(followService(service)).then(() => followed.delete(service.ID), failure.reject);
    }
    await Promise.race([sleep(times.look, undefined, { signal }).catch(() => {}), failure.promise]);
  }
}
