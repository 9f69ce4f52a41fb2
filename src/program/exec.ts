// `swarmscope exec`: runs a command in a task's container, on the task's own node.
import type { Writable } from 'node:stream';
import { attempt, messageOf } from '../api/errors';
import { isTimedOut } from '../client/dial-transport';
import type { EngineClient } from '../client/engine-client';
import { configuredDetachKeys } from '../client/node/docker-contexts';
import type { RawConnection } from '../client/transport';
import { english } from '../formats/message';
import { framesOf } from '../terminal/docker/streams';
import { findTask } from './exec-task';
import { printHelp } from './options/help';
import type { OptionValues } from './options/read';
import { readCommandLine } from './options/read';
import { withWritableSwarm } from './real-swarm';
import { handleStopSignals } from './signals';
import { printError, UsageError } from './usage';

/** The status for our own failures, as in docker. All lower ones belong to the command. */
const failureStatus = 125;

/** After so many milliseconds without output, the engine has to answer a ping. */
const silenceLimit = 10_000;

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
    ...(Tty && { ConsoleSize: [stdout.rows, stdout.columns], DetachKeys: await configuredDetachKeys() }),
  });
  const line = await client.execs.start(Id, { Tty });

  const leaveTerminal = Tty ? enterTerminal(client, Id, streams) : undefined;
  const { output, hangs, stop } = watchEngine(client, line.output);
  try {
    const copied = Tty ? copyTerminal(output, stdout) : copyOutputs(output, streams);
    await Promise.race([copied, copyInput(stdin, line), hangs]);
  } finally {
    stop();
    leaveTerminal?.();
    stdin.destroy();
    line.close();
  }

  // The engine records the exit code before it ends the output. So a later code would belong to more output.
  const { Running, ExitCode } = await client.execs.inspect(Id);
  if (!Running && typeof ExitCode === 'number') return ExitCode;
  throw new Error(`${Tty ? 'you detached or ' : ''}the connection broke, and the command may still be running`);
}

/** A command may be silent for hours, but its engine may not. `hangs` rejects if a ping gets no answer. */
function watchEngine(client: EngineClient, chunks: AsyncIterable<Uint8Array>) {
  const { promise: hangs, reject } = Promise.withResolvers<never>();
  const stopped = new AbortController();
  let received = 0;

  async function ping(): Promise<void> {
    const before = received;
    const request = { method: 'GET', path: '/_ping', signal: stopped.signal } as const;
    // Any other failure, such as a refused second login, says nothing about the open connection.
    const answer = await client.transport.request(request).catch((error: unknown) => error);
    if (isTimedOut(answer) && received === before) reject(answer);
    else if (!stopped.signal.aborted) timer.refresh();
  }
  const timer = setTimeout(ping, silenceLimit);
  stopped.signal.addEventListener('abort', () => clearTimeout(timer));

  async function* passOn(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      received++;
      timer.refresh();
      yield chunk;
    }
  }
  return { output: passOn(), hangs, stop: () => stopped.abort() };
}

/** Passes each key and each change of size on. Returns the function that restores the terminal. */
function enterTerminal(client: EngineClient, id: string, { stdin, stdout }: StandardStreams): () => void {
  // The engine refuses once the command has ended.
  const resize = () => void client.execs.resize(id, stdout.rows, stdout.columns).catch(() => {});
  stdin.setRawMode(true);
  stdout.on('resize', resize);
  resize();

  const signals = handleStopSignals((signal) => {
    leave();
    process.kill(process.pid, signal);
  });
  function leave(): void {
    signals[Symbol.dispose]();
    stdout.off('resize', resize);
    // A terminal that has hung up takes no settings.
    attempt(() => stdin.setRawMode(false));
  }
  return leave;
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

async function copyTerminal(output: AsyncIterable<Uint8Array>, stdout: Writable): Promise<void> {
  for await (const chunk of output) await write(stdout, chunk);
}

async function copyOutputs(output: AsyncIterable<Uint8Array>, { stdout, stderr }: StandardStreams): Promise<void> {
  const frames = framesOf(output);
  for (;;) {
    const { done, value } = await frames.next();
    if (done && value.isCutOff) throw new Error('the connection broke, and the output is incomplete');
    if (done) return;

    await write(value.stream === 'stderr' ? stderr : stdout, value.payload);
  }
}
