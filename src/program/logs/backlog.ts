// Reads what tasks have logged so far. It asks for each task, because a whole service's log hangs while a node is silent.
import type { Task } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient, LogOptions } from '../../client/engine-client';
import { nodeLabel } from '../../client/engines/node-engines';
import { logLines, splitLine } from '../../client/log-lines';
import { engineError } from '../../observation/logs';
import type { Observation } from '../../observation/observation';
import { byID, isDown } from '../../observation/observation';
import { forEachConcurrently, NoAnswer, unlessGone } from '../../observation/requests';

export interface TaskLine {
  readonly task: Task;
  /** The engine's time, with nine digits after the point, so that it sorts as text. */
  readonly stamp: string;
  readonly text: string;
}

export interface Backlog {
  /** In the order of time. */
  readonly lines: readonly TaskLine[];
  /** One sentence for each node or task whose lines are missing. */
  readonly gaps: readonly string[];
}

/** In milliseconds: how long a node may send nothing at first, and after it has answered. */
const silences = { first: 3_000, later: 30_000 };
/** The lines are sorted in memory. */
const maxMegabytes = 200;

export const stampOf = (line: string): string => line.slice(0, line.indexOf('Z') + 1);

/** Throws if the lines exceed the limit. */
export async function readBacklog(
  client: EngineClient,
  tasks: readonly Task[],
  swarm: Pick<Observation, 'nodes'>,
  range: Pick<LogOptions, 'since' | 'tail'>,
): Promise<Backlog> {
  const lines: TaskLine[] = [];
  const gaps: string[] = [];
  const answering = new Set<string | undefined>();
  let room = maxMegabytes * 1e6;

  async function readTask(task: Task): Promise<void> {
    const silence = new AbortController();
    const giveUp = (limit: number) => setTimeout(() => silence.abort(new NoAnswer(limit / 1_000)), limit);
    let timer = giveUp(answering.has(task.NodeID) ? silences.later : silences.first);

    async function* receive(): AsyncGenerator<Uint8Array> {
      for await (const chunk of client.tasks.logs(task.ID, { ...range, timestamps: true, signal: silence.signal })) {
        clearTimeout(timer);
        timer = giveUp(silences.later);
        room -= chunk.length;
        if (room < 0) return;
        yield chunk;
      }
    }

    try {
      for await (const line of logLines(receive(), task.Spec.ContainerSpec?.TTY === true)) {
        const { time, text } = splitLine(line.text);
        if (time) lines.push({ task, stamp: stampOf(line.text), text });
        else if (engineError.test(text)) throw new Error(text);
      }
    } finally {
      clearTimeout(timer);
      silence.signal.throwIfAborted();
    }
    answering.add(task.NodeID);
  }

  async function readNode([id, own]: [string | undefined, Task[]]): Promise<void> {
    const node = byID(swarm.nodes, id);
    if (!node) return;

    const name = nodeLabel(node);
    if (isDown(node)) return void gaps.push(`The node ${name} is down, so the lines of its tasks are missing.`);

    for (const task of own) {
      const error = room < 0 ? undefined : await unlessGone(readTask(task)).catch((thrown: unknown) => thrown);
      if (error instanceof NoAnswer)
        return void gaps.push(`The node ${name} has sent ${error.message}, so lines of its tasks are missing.`);

      if (error) gaps.push(`The log of the task ${task.ID} on ${name} can't be read: ${messageOf(error)}`);
    }
  }

  const started = tasks.filter(({ Status }) => Status.ContainerStatus?.ContainerID);
  await forEachConcurrently([...Map.groupBy(started, ({ NodeID }) => NodeID)], readNode);
  if (room < 0) throw new Error(`the logs have more than ${maxMegabytes} MB. Choose a part with --since or --tail`);

  return { lines: lines.sort((a, b) => Number(a.stamp > b.stamp) - Number(a.stamp < b.stamp)), gaps: gaps.sort() };
}
