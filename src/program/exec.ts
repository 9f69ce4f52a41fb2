// `swarmscope exec`: runs a command in a task's container, on the task's own node.
import type { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../api/errors';
import type { EngineClient } from '../client/engine-client';
import type { RawConnection } from '../client/transport';
import { english } from '../formats/message';
import { framesOf } from '../terminal/docker/streams';
import { findTask } from './exec-task';
import { printHelp } from './options/help';
import type { OptionValues } from './options/read';
import { readCommandLine } from './options/read';
import { withWritableSwarm } from './real-swarm';
import { printError, UsageError } from './usage';

/** The status for our own failures, as in docker. All lower ones belong to the command. */
const failureStatus = 125;

/** An engine may record the exit code a moment after the output has ended. `pause` is in milliseconds. */
const statusPolls = { most: 30, pause: 100 };

export interface StandardStreams {
  readonly stdin: NodeJS.ReadStream;
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
}

export async function exec(args: readonly string[], streams: StandardStreams = process): Promise<number> {
  const dashes = args.includes('--') ? args.indexOf('--') : args.length;
  const { values, positionals } = readCommandLine('exec', args.slice(0, dashes));
  if (values.help) return printHelp('exec');

  const [target, ...others] = positionals;
  const command = args.slice(dashes + 1);
  if (!target || others.length > 0 || command.length === 0)
    throw new UsageError('give one service, then -- and the command, as in: swarmscope exec shop_web -- sh');

  // A script that has named the swarm itself gets only the command's output.
  const namesSwarm = (values.context ?? values.host) === undefined || streams.stderr.isTTY === true;
  try {
    return await withWritableSwarm({ ...values, namesSwarm }, async (swarm, engines) => {
      const { container, node } = await findTask(swarm, target);
      const engine = await engines.engineOf(node);
      if (!engine.client) throw new Error(english(engine.reason));

      return runInContainer(engine.client, container, command, values, streams);
    });
  } catch (error) {
    printError(messageOf(error));
    return failureStatus;
  }
}

async function runInContainer(
  client: EngineClient,
  container: string,
  command: readonly string[],
  values: OptionValues<'exec'>,
  streams: StandardStreams,
): Promise<number> {
  // A terminal changes line ends and mixes the two outputs, so the command gets none if any stream is redirected.
  const { stdin, stdout, stderr } = streams;
  const Tty = !values['no-tty'] && [stdin, stdout, stderr].every(({ isTTY }) => isTTY === true);
  const { Id } = await client.execs.create(container, {
    Cmd: command,
    User: values.user,
    Tty,
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
  });
  const line = await client.execs.start(Id, { Tty });

  const leaveTerminal = Tty ? enterTerminal(client, Id, streams) : undefined;
  try {
    await Promise.race([Tty ? copyTerminal(line, stdout) : copyOutputs(line, streams), copyInput(stdin, line)]);
  } finally {
    leaveTerminal?.();
    stdin.destroy();
    line.close();
  }

  return readStatus(client, Id);
}

/** Passes each key and each change of size on. Returns the function that restores the terminal. */
function enterTerminal(client: EngineClient, id: string, { stdin, stdout }: StandardStreams): () => void {
  // The engine refuses once the command has ended.
  const resize = () => void client.execs.resize(id, stdout.rows, stdout.columns).catch(() => {});
  stdin.setRawMode(true);
  stdout.on('resize', resize);
  resize();

  return () => {
    stdout.off('resize', resize);
    stdin.setRawMode(false);
  };
}

/** Never resolves, because only the end of the output ends the command. Rejects if the input can't be read. */
async function copyInput(stdin: AsyncIterable<Uint8Array>, line: RawConnection): Promise<never> {
  for await (const chunk of stdin) {
    line.write(chunk);
    await line.drained?.();
  }
  line.end();
  return new Promise(() => {});
}

/** Waits until the bytes are written, so that a slow reader slows the command down instead of filling the memory. */
const write = (stream: Writable, bytes: Uint8Array): Promise<void> =>
  new Promise((resolve, reject) => stream.write(bytes, (error) => (error ? reject(error) : resolve())));

async function copyTerminal(line: RawConnection, stdout: Writable): Promise<void> {
  for await (const chunk of line.output) await write(stdout, chunk);
}

async function copyOutputs(line: RawConnection, { stdout, stderr }: StandardStreams): Promise<void> {
  const frames = framesOf(line.output);
  for (;;) {
    const { done, value } = await frames.next();
    if (done && value.isCutOff) throw new Error('the connection broke, and the output is incomplete');
    if (done) return;

    await write(value.stream === 'stderr' ? stderr : stdout, value.payload);
  }
}

async function readStatus(client: EngineClient, id: string): Promise<number> {
  for (let polls = 0; polls < statusPolls.most; polls++) {
    const { Running, ExitCode } = await client.execs.inspect(id);
    if (!Running && typeof ExitCode === 'number') return ExitCode;
    await sleep(statusPolls.pause);
  }
  throw new Error('the connection broke before the command ended, and it may still be running');
}
