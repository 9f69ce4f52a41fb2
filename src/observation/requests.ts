import type { Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { logLines } from '../client/log-lines';
import type { CredentialContext } from '../formats/credentials';
import { credentialContextOf, shownOutput } from '../formats/credentials';

export class NoAnswer extends Error {
  constructor(readonly seconds: number) {
    super(`no answer within ${seconds} s`);
  }
}

/** Runs a request. After the timeout in milliseconds, aborts it and throws `NoAnswer`. */
export async function withTimeout<T>(
  timeout: number,
  request: (signal: AbortSignal) => Promise<T>,
  stop?: AbortSignal,
): Promise<T> {
  stop?.throwIfAborted();
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(() => controller.abort(new NoAnswer(timeout / 1_000)), timeout);
  const cancel = () => controller.abort(stop?.reason);
  stop?.addEventListener('abort', cancel);
  try {
    const aborted = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    return await Promise.race([aborted, request(signal)]);
  } finally {
    clearTimeout(timer);
    stop?.removeEventListener('abort', cancel);
  }
}

export const maxConcurrency = 6;

export async function forEachConcurrently<T>(items: readonly T[], work: (item: T) => Promise<unknown>): Promise<void> {
  const queue = items.values();
  await Promise.all(
    Array.from({ length: maxConcurrency }, async () => {
      for (const item of queue) await work(item);
    }),
  );
}

/**
 * Returns the last lines of one task's log. A request for the whole service's log would hang if one node didn't
 * respond.
 */
export async function rawLogOf(client: EngineClient, task: Task, tail: number, signal: AbortSignal): Promise<string[]> {
  const lines: string[] = [];
  for await (const { text } of logLines(
    client.tasks.logs(task.ID, { tail: String(tail), signal }),
    task.Spec.ContainerSpec?.TTY,
  )) {
    if (/^Error grabbing logs: |incomplete log stream/.test(text)) throw new Error(text);
    if (lines.push(text) > tail) lines.shift();
  }
  return lines;
}

/** Returns the last lines of a task's log, without credentials and colours. */
export async function logOf(
  client: EngineClient,
  task: Task,
  tail: number,
  signal: AbortSignal,
  known: CredentialContext = credentialContextOf(task.Spec),
): Promise<string[]> {
  const [lines, Env] = await Promise.all([rawLogOf(client, task, tail, signal), readImageVariables(client, task)]);
  const context = credentialContextOf({ Env }, known);
  return lines.map((line) => shownOutput(line, context));
}

/** In milliseconds. A log is still shown if its image can't be read. */
const imageTimeout = 2_000;

/** Returns the variables of a task's image, if the engine has that image. */
async function readImageVariables(client: EngineClient, { Spec }: Task): Promise<unknown> {
  const image = Spec.ContainerSpec?.Image;
  if (!image) return undefined;

  return withTimeout(imageTimeout, async () => (await client.images.inspect(image)).Config?.Env).catch(() => undefined);
}
