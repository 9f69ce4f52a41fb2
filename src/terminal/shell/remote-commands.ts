import type {
  EngineLookup,
  LabRemoteCommand,
  LabRemoteCommandAnswer,
  LabRemoteCommandMessage,
  SocketProxy,
} from '../../api';
import { proxyPasses, proxyRefusal } from '../../api';
import { messageOf } from '../../api/errors';
import { EngineClient } from '../../client/engine-client';
import { jsonLines } from '../../client/json-lines';
import { LazyTransport } from '../../client/lazy-transport';
import type { Transport, TransportRequest } from '../../client/transport';
import { refusalOf } from '../../client/transport';
import { bytesOf } from '../../formats/octets';
import { StreamDecoder } from '../../formats/stream-decoder';
import { socketCommand } from '../../simulation/unix/programs/engine-socket';
import type { HttpRequest } from '../../simulation/unix/programs/http/http';
import { ownEnginePort } from '../../simulation/unix/remote-commands';
import { toolName } from '../../simulation/unix/table';
import { CliError } from '../docker/errors';
import type { EngineTls, HostOutput, HostProcess, HostProgram } from '../host-process';
import { killedReason } from '../host-process';
import { askEngine } from './ask-engine';
import { hasHostname, isSimulated } from './engines';
import { hostFiles } from './files';
import type { ShellMachine } from './machine';

/**
 * The wall-clock delay before a shell reconnects after a reset or a step back in time has ended its stream, in
 * milliseconds.
 */
const pause = 200;

/**
 * Runs `docker` commands on behalf of containers that mount the engine's socket, because only a shell has a Docker CLI.
 * `listen` starts serving them, and does nothing if it already has.
 */
export function remoteCommandsOf(shown: ShellMachine): { listen(): void; stop(): void } {
  const stop = new AbortController();
  const machine: ShellMachine = {
    ...shown,
    // Always use the simulation's present state: its containers keep running while the editor shows a real swarm or the
    // past.
    engine(address, tls) {
      if (shown.isReal?.()) throw new Error('the editor shows another swarm now');
      return shown.engine(address, tls, { present: true });
    },
  };
  let isListening = false;
  let cancel = (): void => {};
  const whole = async (): Promise<void> => {
    const engine = machine.engine();
    if (!(await isSimulated(engine))) return;
    try {
      for await (const remote of engine.lab.remoteCommands(stop.signal)) void run(remote, machine).catch(() => {});
    } finally {
      if (!stop.signal.aborted) cancel = machine.timers.schedule(pause, listen);
    }
  };
  function listen(): void {
    if (isListening || stop.signal.aborted) return;
    isListening = true;
    // Ignore errors: without an engine there are no containers to serve.
    whole()
      .catch(() => {})
      .finally(() => {
        isListening = false;
      });
  }
  return {
    listen,
    stop() {
      cancel();
      stop.abort();
    },
  };
}

/** Answers a container's `curl --unix-socket` request by forwarding it to the engine. */
const passOn: HostProgram = async ({ args: [request = ''], engine, stdout, stderr, clock, signal }) => {
  const print = (text: string): void => stderr.write(text);
  stdout.write(JSON.stringify(await askEngine(engine(), JSON.parse(request) as HttpRequest, { clock, signal, print })));
  return 0;
};

/** Wraps an engine's client so that it refuses the requests that a Docker socket proxy would block. */
function behind(proxy: SocketProxy, { transport }: EngineClient): EngineClient {
  const passes = ({ method, path }: TransportRequest) => path.startsWith('/lab/') || proxyPasses(proxy, method, path);
  const refusal = (request: TransportRequest) => Promise.reject(refusalOf(request, 403, proxyRefusal));
  return new EngineClient({
    label: transport.label,
    request: async (request) =>
      passes(request) ? transport.request(request) : { status: 403, headers: {}, body: proxyRefusal },
    open: (request) => (passes(request) ? transport.open(request) : refusal(request)),
    hijack: (request) => (passes(request) ? transport.hijack(request) : refusal(request)),
    close: () => transport.close(),
  });
}

/**
 * Returns a client for the engine that a docker command in a container addresses. A swarm machine is found by name even
 * if DNS doesn't know it.
 */
function engineBy(way: EngineLookup, machine: ShellMachine, tls?: EngineTls): EngineClient {
  if ('proxy' in way) return behind(way.proxy, machine.engine(`tcp://${way.proxy.node}:2375`));
  if ('address' in way) return machine.engine(way.address, tls);
  const find = async (): Promise<Transport> => {
    const nodes = await machine.engine().lab.nodes();
    if (!nodes.some((node) => hasHostname(node, way.host))) throw new CliError(way.failure);
    return machine.engine(`tcp://${way.host}:2375`).transport;
  };
  return new EngineClient(new LazyTransport(way.host, find));
}

/**
 * Picks the program for a container's command. In the `docker` image, recognized by `DOCKER_TLS_CERTDIR`,
 * `docker-compose` is Compose 2.
 */
function programFor(
  { argv: [command = ''], env }: LabRemoteCommand,
  { programs }: ShellMachine,
): HostProgram | undefined {
  const { docker } = programs;
  if (command === socketCommand) return passOn;
  if (toolName(command) !== 'docker-compose') return docker;
  if (env.DOCKER_TLS_CERTDIR === undefined) return programs['docker-compose'];
  return docker && ((process) => docker({ ...process, args: ['compose', ...process.args] }));
}

async function run(remote: LabRemoteCommand, machine: ShellMachine): Promise<void> {
  const program = programFor(remote, machine);
  if (!program) return;
  const line = await machine.engine().lab.takeRemoteCommand(remote);
  const say = (word: LabRemoteCommandMessage): void => line.write(`${JSON.stringify(word)}\n`);
  const abort = new AbortController();
  const questions: ((answer: { readonly value?: unknown; readonly refusal?: string }) => void)[] = [];
  const ask = <Result>(of: string, ...words: string[]): Promise<Result> =>
    new Promise((resolve, reject) => {
      const take = ({ value, refusal }: { readonly value?: unknown; readonly refusal?: string }): void =>
        refusal === undefined ? resolve((value ?? undefined) as Result) : reject(new Error(refusal));
      say({ ask: questions.push(take) - 1, of, words });
    });
  let onSignal: ((number: number) => void) | undefined;
  const hear = async (): Promise<void> => {
    for await (const answer of jsonLines<LabRemoteCommandAnswer>(line.output))
      if (!('signal' in answer)) questions[answer.to]?.(answer);
      else if (answer.signal === 9) abort.abort(killedReason);
      else if (onSignal && answer.signal !== 2) onSignal(answer.signal);
      else abort.abort();
    abort.abort();
  };
  void hear().catch(() => abort.abort());
  const { terminal } = remote;
  const sizeAt = (descriptor: number) => (terminal?.has[descriptor] ? terminal : undefined);
  const [stdout, stderr] = [outputOf((out) => say({ out }), sizeAt(1)), outputOf((err) => say({ err }), sizeAt(2))];
  const isTerminal = sizeAt(0) !== undefined;
  const keys = (state: 'off' | 'on'): void => {
    if (isTerminal) void ask('keys', state);
  };
  const process: HostProcess = {
    args: remote.argv.slice(1),
    env: remote.env,
    cwd: remote.cwd,
    stdin: {
      isTerminal,
      read: async () => {
        const text = await ask<string | undefined>('input');
        return text === undefined ? undefined : bytesOf(text);
      },
      raw() {
        keys('on');
        return () => keys('off');
      },
    },
    stdout,
    stderr,
    files: hostFiles({
      isFolder: (path) => ask('isFolder', path),
      list: (path) => ask('list', path),
      makeFolder: (path) => ask('makeFolder', path),
      read: (path) => ask('read', path),
      remove: (path) => ask('remove', path),
      stat: (path) => ask('stat', path),
      write: (path, text) => ask('write', path, text),
    }),
    clock: machine.clock,
    signal: abort.signal,
    onSignal: (act) => {
      onSignal = act;
      return () => {
        onSignal = undefined;
      };
    },
    engine: (address, tls) => {
      if (remote.way) return engineBy(remote.way, machine, tls);
      // Inside the container, the socket and the local port lead to the engine of the container's node.
      const isOwn = !address || address.startsWith('unix://') || ownEnginePort.test(address);
      return isOwn ? machine.engine(`tcp://${remote.node}:2375`) : machine.engine(address, tls);
    },
  };
  let exit = 1;
  try {
    if (machine.startTime) await machine.clock.sleep(machine.startTime, abort.signal);
    exit = await program(process);
  } catch (error) {
    stderr.write(`docker: ${messageOf(error)}\n`);
  }
  stdout.flush();
  stderr.flush();
  say({ exit });
  line.end();
}

/** Creates an output stream, which counts as a terminal if it has a size. */
function outputOf(write: (text: string) => void, size: HostOutput['size']): HostOutput & { flush(): void } {
  const text = new StreamDecoder();
  const pass = (whole: string): void => {
    if (whole !== '') write(whole);
  };
  return {
    isTerminal: size !== undefined,
    size,
    write: (chunk) => pass(text.take(chunk)),
    flush: () => pass(text.end()),
    onResize: () => () => {},
  };
}
