// Runs a tool in a task's container, or beside it in its network namespace. Both are writes. No shell takes part.

import type { EngineClient } from '../../client/engine-client';
import { jsonLines } from '../../client/json-lines';
import { logLines } from '../../client/log-lines';
import { refusalOf, streamOf } from '../../client/transport';
import { probeLabel } from '../../observation/probed';
import { withTimeout } from '../../observation/requests';
import type { RunOptions } from './temporary';
import { newRunName, probeImage } from './temporary';

export interface Tool<Result> {
  readonly command: readonly string[];
  /** The tool reads this text, and its input stays open. */
  readonly input?: string;
  /** Matches the line after which the output no longer matters. */
  readonly lastLine?: RegExp;
  /** Returns undefined for an output that isn't this tool's answer. */
  readonly read: (text: string, status: number) => Result | undefined;
}

export interface Tools<Result> {
  /** The tools that an image may have, the best first. */
  readonly inside: readonly Tool<Result>[];
  /** The tool of BusyBox, for an image that has none of them. */
  readonly beside: Tool<Result>;
}

/** In milliseconds. */
const timeouts = { tool: 20_000, start: 45_000, removal: 5_000 };
/** Seconds after which a container beside a task ends, and its engine removes it. */
const lifetime = 60;
const mostCharacters = 200_000;
/** The statuses of a program that doesn't exist, or can't be run. */
const notRun = [126, 127];

/** Returns the first answer of a tool. Throws if the engine refuses, or if no tool answers. */
export async function runTool<Result>(
  engine: EngineClient,
  container: string,
  { inside, beside }: Tools<Result>,
  { image = probeImage, signal }: RunOptions = {},
): Promise<Result> {
  for (const tool of inside) {
    const result = await tryTool(engine, container, tool, { signal });
    if (result !== undefined) return result;
  }

  const name = newRunName();
  try {
    await withTimeout(timeouts.start, (stop) => startBeside(engine, container, name, image, stop), signal);
    const { text, status } = await withTimeout(timeouts.tool, (stop) => execute(engine, name, beside, stop), signal);
    const result = beside.read(text, status);
    if (result === undefined) throw new Error(`${beside.command[0]} gave no answer: ${text || `status ${status}`}`);
    return result;
  } finally {
    await withTimeout(timeouts.removal, () => engine.containers.remove(name, { force: true })).catch(() => undefined);
  }
}

/** Returns undefined if the container lacks the tool. Throws if the engine refuses. */
export async function tryTool<Result>(
  engine: EngineClient,
  container: string,
  tool: Tool<Result>,
  { timeout = timeouts.tool, signal }: Pick<RunOptions, 'signal'> & { readonly timeout?: number } = {},
): Promise<Result | undefined> {
  const { text, status } = await withTimeout(timeout, (stop) => execute(engine, container, tool, stop), signal);
  return notRun.includes(status) ? undefined : tool.read(text, status);
}

async function execute({ execs }: EngineClient, container: string, tool: Tool<unknown>, signal: AbortSignal) {
  const { command: Cmd, input, lastLine } = tool;
  const streams = { AttachStdin: input !== undefined, AttachStdout: true, AttachStderr: true };
  const { Id } = await execs.create(container, { Cmd, ...streams });
  signal.throwIfAborted();

  const connection = await execs.start(Id, { signal });
  const close = () => connection.close();
  signal.addEventListener('abort', close);
  let text = '';
  try {
    if (input !== undefined) connection.write(input);
    for await (const line of logLines(takeStart(connection.output))) {
      text += `${line.text}\n`;
      if (lastLine?.test(line.text)) break;
    }
  } finally {
    signal.removeEventListener('abort', close);
    close();
  }
  return { text: text.trim(), status: (await execs.inspect(Id)).ExitCode ?? 0 };
}

/** An image may have any program under a tool's name. */
async function* takeStart(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  let size = 0;
  for await (const chunk of chunks) {
    size += chunk.length;
    if (size > mostCharacters) throw new Error('the tool has printed too much');
    yield chunk;
  }
}

async function startBeside(
  { transport }: EngineClient,
  container: string,
  name: string,
  Image: string,
  signal: AbortSignal,
): Promise<void> {
  const body = {
    Image,
    Entrypoint: ['sleep'],
    Cmd: [String(lifetime)],
    User: '65534:65534',
    Labels: { [probeLabel]: name },
    Healthcheck: { Test: ['NONE'] },
    HostConfig: { NetworkMode: `container:${container}`, AutoRemove: true, CapDrop: ['ALL'], ReadonlyRootfs: true },
  };
  const create = { method: 'POST', path: `/containers/create?name=${name}`, body, signal } as const;
  let created = await transport.request(create);

  if (created.status === 404) {
    // Without a tag, the engine would pull every tag.
    const reference = hasTagOrDigest.test(Image) ? Image : `${Image}:latest`;
    const pull = { method: 'POST', path: `/images/create?fromImage=${encodeURIComponent(reference)}`, signal } as const;
    for await (const { error } of jsonLines<{ readonly error?: string }>(streamOf(transport, pull)))
      if (error) throw new Error(error);
    created = await transport.request(create);
  }
  if (created.status >= 400) throw refusalOf(create, created.status, created.body);

  const start = { method: 'POST', path: `/containers/${name}/start`, signal } as const;
  const started = await transport.request(start);
  if (started.status >= 400) throw refusalOf(start, started.status, started.body);
}

const hasTagOrDigest = /:[^/]*$/;
