import type { ContainerInspect } from '../../../api';
import { jsonLines } from '../../../client/json-lines';
import { killedReason } from '../../host-process';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import type { Cli, Handler } from '../cli';
import { envFromFlags } from '../environment';
import { CliError, exitCodeAfterSignal } from '../errors';
import { requireNameOrId } from '../names';
import { checkedContainerRequest, createContainer, errorWithHelpHint } from './create';
import { detachKeysOf, followSize, interact } from './interaction';
import { consoleSize } from './request';

const pathOf = (id: string) => `/containers/${encodePathSegment(requireNameOrId('container', id))}`;

/** Throws if an interactive TTY is requested for the container but stdin isn't a terminal. */
function checkTerminal(cli: Cli, input: boolean, tty: boolean): void {
  if (!input || !tty || cli.process.stdin.isTerminal) return;
  if (cli.process.clock.timeout !== undefined)
    cli.error('# This script has no terminal. swarmscope sh --tty gives it one\n');
  throw new CliError('the input device is not a TTY');
}

/**
 * Starts waiting for a container's exit code in the background. Resolves once the engine has accepted the wait request.
 */
async function statusOf(api: Api, id: string, removed: boolean): Promise<{ readonly status: Promise<number> }> {
  const query = { condition: removed ? 'removed' : 'next-exit' };
  const chunks = await api.stream('POST', `${pathOf(id)}/wait`, { query });
  const read = async () => {
    for await (const { StatusCode } of jsonLines<{ readonly StatusCode: number }>(chunks)) return StatusCode;
    return 125;
  };
  const status = read();
  // Avoids an unhandled rejection if the command ends without awaiting the exit code.
  status.catch(() => {});
  return { status };
}

/** Forwards Ctrl-C and other signals to a container instead of exiting, until the result is disposed. */
function passSignals(cli: Cli, api: Api, id: string): Disposable {
  const { signal } = cli.process;
  const send = (name: string) => void api.post(`${pathOf(id)}/kill`, { query: { signal: name } }).catch(() => {});
  const interrupt = () => signal.reason !== killedReason && send('INT');
  signal.addEventListener('abort', interrupt, { once: true });
  const release = cli.process.onSignal?.((number) => send(String(number)));
  return {
    [Symbol.dispose]() {
      signal.removeEventListener('abort', interrupt);
      release?.();
    },
  };
}

/** Adds `docker run`'s exit code to an error: 127 if the program is missing, 126 if it can't be executed, else 125. */
function asRunError(error: unknown): unknown {
  if (!(error instanceof CliError)) return error;
  const { message } = error;
  if (/executable file not found|no such file or directory|system cannot find the file specified/.test(message)) {
    return errorWithHelpHint(message, 'run', 127);
  }
  return errorWithHelpHint(message, 'run', /permission denied|is a directory/.test(message) ? 126 : 125);
}

export const run: Handler = async ({ cli, flags, operands }) => {
  const asked = await checkedContainerRequest(cli, flags, operands, 'run');
  const detach = flags.is('detach');
  if (!detach) checkTerminal(cli, asked.AttachStdin, asked.Tty);
  else if (flags.changed('attach')) {
    throw new CliError('conflicting options: cannot specify both --attach and --detach');
  }
  const attached = { AttachStdin: false, AttachStdout: false, AttachStderr: false, StdinOnce: false };
  const request = detach ? { ...asked, ...attached } : asked;
  const api = await cli.lastingApi();
  const id = await createContainer(cli, await cli.api(), request, flags).catch((error) => {
    throw asRunError(error);
  });
  const proxy = !flags.changed('sig-proxy') || flags.is('sig-proxy');
  using _signals = proxy ? passSignals(cli, api, id) : undefined;
  const { AttachStdin: stdin, AttachStdout: stdout, AttachStderr: stderr, Tty: tty } = request;
  const shown = stdin || stdout || stderr;
  if (!shown) cli.out(`${id}\n`);
  const detachKeys = await detachKeysOf(cli, flags.text('detach-keys'));
  const query = { stream: true, stdin, stdout, stderr, detachKeys };
  const line = shown ? await api.hijack(`${pathOf(id)}/attach`, { query }) : undefined;
  const { status } = await statusOf(api, id, flags.is('rm'));
  try {
    await api.post(`${pathOf(id)}/start`);
  } catch (error) {
    line?.close();
    if (flags.is('rm')) await status;
    throw asRunError(error);
  }
  if (!line) return 0;
  const still = tty && cli.process.stdout.isTerminal ? followSize(cli, api, pathOf(id)) : () => {};
  const how = await interact(cli, { line, tty, input: stdin, output: stdout || stderr, detachKeys });
  still();
  return how === 'detached' ? 0 : await status;
};

export const start: Handler = async ({ cli, flags, operands }) => {
  if (!flags.is('attach') && !flags.is('interactive')) {
    const api = await cli.api();
    const failed: string[] = [];
    for (const name of operands) {
      try {
        await api.post(`${pathOf(name)}/start`);
        cli.out(`${name}\n`);
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        cli.error(`${error.message}\n`);
        failed.push(name);
      }
    }
    if (failed.length > 0) throw new CliError(`Error: failed to start containers: ${failed.join(', ')}`);
    return 0;
  }
  if (operands.length > 1) throw new CliError('you cannot start and attach multiple containers at once');
  const api = await cli.lastingApi();
  const { Id, Config, HostConfig } = await api.get<ContainerInspect>(`${pathOf(operands[0]!)}/json`);
  const tty = Config.Tty ?? false;
  using _signals = tty ? undefined : passSignals(cli, api, Id);
  const input = flags.is('interactive') && (Config.OpenStdin ?? false);
  const detachKeys = await detachKeysOf(cli, flags.text('detach-keys'));
  const query = { stream: true, stdin: input, stdout: true, stderr: true, detachKeys };
  const line = await api.hijack(`${pathOf(Id)}/attach`, { query });
  const removed = (HostConfig as { readonly AutoRemove?: boolean }).AutoRemove ?? false;
  const { status } = await statusOf(api, Id, removed);
  try {
    await api.post(`${pathOf(Id)}/start`);
    const still = tty && cli.process.stdout.isTerminal ? followSize(cli, api, pathOf(Id)) : () => {};
    const how = await interact(cli, { line, tty, input, output: true, detachKeys });
    still();
    return how === 'detached' ? 0 : await status;
  } finally {
    line.close();
  }
};

async function runningContainer(api: Api, name: string): Promise<ContainerInspect> {
  const container = await api.get<ContainerInspect>(`${pathOf(name)}/json`);
  const { Running, Paused, Restarting } = container.State;
  if (!Running) throw new CliError('You cannot attach to a stopped container, start it first');
  if (Paused) throw new CliError('You cannot attach to a paused container, unpause it first');
  if (Restarting) throw new CliError('You cannot attach to a restarting container, wait until it is running');
  return container;
}

export const attach: Handler = async ({ cli, flags, operands }) => {
  const passes = !flags.changed('sig-proxy') || flags.is('sig-proxy');
  const api = await (passes ? cli.lastingApi() : cli.api());
  const name = operands[0]!;
  const { Config } = await runningContainer(api, name);
  const tty = Config.Tty ?? false;
  checkTerminal(cli, !flags.is('no-stdin'), tty);
  const input = !flags.is('no-stdin') && (Config.OpenStdin ?? false);
  using _signals = passes && !tty ? passSignals(cli, api, name) : undefined;
  const detachKeys = await detachKeysOf(cli, flags.text('detach-keys'));
  const query = { stream: true, stdin: input, stdout: true, stderr: true, detachKeys };
  const chunks = await api.stream('POST', `${pathOf(name)}/wait`);
  const line = await api.hijack(`${pathOf(name)}/attach`, { query });
  const still = tty && cli.process.stdout.isTerminal ? await redraw(cli, api, name) : () => {};
  const how = await interact(cli, { line, tty, input, output: true, detachKeys });
  still();
  if (how === 'detached') throw new CliError('read escape sequence');
  for await (const { StatusCode } of jsonLines<{ readonly StatusCode: number }>(chunks)) return StatusCode;
  return 0;
};

/**
 * Briefly changes the container's terminal size, so that a shell prints its prompt again. Then tracks the user's
 * terminal size.
 */
async function redraw(cli: Cli, api: Api, name: string): Promise<() => void> {
  const [rows, columns] = consoleSize(cli);
  await api.post(`${pathOf(name)}/resize`, { query: { h: rows + 1, w: columns + 1 } }).catch(() => {});
  return followSize(cli, api, pathOf(name));
}

export const exec: Handler = async ({ cli, flags, operands: [name = '', ...command] }) => {
  const api = await cli.lastingApi();
  const [detach, tty] = [flags.is('detach'), flags.is('tty')];
  const input = !detach && flags.is('interactive');
  const env = await envFromFlags(cli, flags);
  await api.get(`${pathOf(name)}/json`);
  if (!detach) checkTerminal(cli, input, tty);
  const detachKeys = await detachKeysOf(cli, flags.text('detach-keys'));
  const size = tty ? { ConsoleSize: consoleSize(cli) } : {};
  const body = {
    User: flags.text('user'),
    Privileged: flags.is('privileged'),
    Tty: tty,
    AttachStdin: input,
    AttachStdout: !detach,
    AttachStderr: !detach,
    Detach: detach,
    DetachKeys: detachKeys,
    Env: env,
    WorkingDir: flags.text('workdir'),
    Cmd: command,
    ...size,
  };
  const { Id } = await api.post<{ readonly Id: string }>(`${pathOf(name)}/exec`, { body });
  const path = `/exec/${encodePathSegment(Id)}`;
  if (detach) {
    await api.post(`${path}/start`, { body: { Detach: true, Tty: tty, ...size } });
    return 0;
  }
  const line = await api.hijack(`${path}/start`, { body: { Detach: false, Tty: tty, ...size } });
  const still = tty && cli.process.stdin.isTerminal ? followSize(cli, api, path) : () => {};
  const aborted = new Promise<'interrupted'>((resolve) => {
    cli.process.signal.addEventListener('abort', () => resolve('interrupted'), { once: true });
  });
  const how = await Promise.race([interact(cli, { line, tty, input, output: true, detachKeys }), aborted]);
  still();
  if (how === 'interrupted') {
    line.close();
    return exitCodeAfterSignal(cli.process.signal);
  }
  if (how === 'detached') throw new CliError('read escape sequence');
  return (await api.get<{ readonly ExitCode: number | null }>(`${path}/json`)).ExitCode ?? 0;
};
