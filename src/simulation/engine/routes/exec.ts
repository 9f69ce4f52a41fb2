import { bytesOf } from '../../../formats/octets';
import type { Exec, ExecConfig } from '../../daemon';
import { DaemonError, messageOf, TypedInput } from '../../daemon';
import { toBase64 } from '../../runtime/base64';
import type { EngineResponse, Route } from '../http';
import { notRunningMessage, terminalSize } from './containers';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { awaitDaemon, containerNamed, frame, hijackedInput, jsonAnswer, rawAnswer } from './containers-context';
import { DetachKeys, parseDetachKeys } from './detach-keys';

function create({ engine, params, json }: ContainerContext): EngineResponse {
  const { daemon } = engine;
  const config = json<ExecConfig>('exec');
  if (!config.Cmd?.length) throw new DaemonError('invalid', 'No exec command specified');
  const container = containerNamed(engine, params.id);
  if (!parseDetachKeys(config.DetachKeys))
    throw new DaemonError('system', `Invalid escape keys (${config.DetachKeys}) provided`);
  return jsonAnswer({ Id: daemon.execs.create(container, config, params.id).id }, 201);
}

function start(context: ContainerContext): EngineResponse | Promise<EngineResponse> {
  const { engine, params, request } = context;
  const { daemon } = engine;
  const asked = context.json<{ Detach?: boolean; Tty?: boolean } | undefined>('exec start') ?? {};
  const { Detach = false, Tty: unframed = false } = asked;
  const exec = daemon.execs.get(params.id ?? '');
  const tty = exec.config.Tty ?? false;
  if (Detach) {
    const input = new TypedInput();
    input.end();
    const unseen = { input, stdout: () => {}, stderr: () => {}, ended: () => {} };
    return awaitDaemon((begun) => daemon.execs.start(exec, { ...unseen, begun }), { status: 200, headers: {} });
  }
  const keys = tty ? parseDetachKeys(exec.config.DetachKeys) : undefined;
  const left = (): void => {
    daemon.execs.detached(exec);
    end();
  };
  const leaving = keys && { keys: new DetachKeys(keys), left };
  // Output is buffered, because the program may write before the client's stream is open.
  const held: (string | Uint8Array)[] = [];
  let write = (chunk: string | Uint8Array): void => {
    held.push(chunk);
  };
  let ended = false;
  let end = (): void => {
    ended = true;
  };
  const input = hijackedInput(request, exec.config.AttachStdin ?? false, leaving);
  const streams = {
    input,
    // The start request's `Tty` decides the framing, whatever the exec was created with.
    stdout: (text: string) => write(unframed ? bytesOf(text) : frame(1, bytesOf(text))),
    stderr: (text: string) => write(frame(2, bytesOf(text))),
    ended: () => end(),
  };
  try {
    daemon.execs.start(exec, streams);
  } catch (error) {
    // The connection is already hijacked, so the error is sent as output.
    streams.stdout(`${messageOf(error)}\r\n`);
    ended = true;
  }
  return {
    ...rawAnswer(context, unframed),
    stream: (sink) => {
      for (const chunk of held) sink.write(chunk);
      if (ended) {
        sink.end();
        return;
      }
      write = (chunk) => sink.write(chunk);
      end = () => sink.end();
      sink.onClose(() => {
        write = () => {};
        input.end();
      });
    },
  };
}

function inspect({ engine: { daemon }, params }: ContainerContext): EngineResponse {
  const exec = daemon.execs.get(params.id ?? '');
  const [entrypoint = '', ...rest] = exec.config.Cmd ?? [];
  return jsonAnswer({
    ID: exec.id,
    Running: exec.running,
    ExitCode: exec.exitCode ?? null,
    ProcessConfig: {
      tty: exec.config.Tty ?? false,
      entrypoint,
      arguments: rest,
      privileged: exec.config.Privileged ?? false,
      ...(exec.config.User ? { user: exec.config.User } : {}),
    },
    OpenStdin: exec.config.AttachStdin ?? false,
    OpenStderr: exec.config.AttachStderr ?? false,
    OpenStdout: exec.config.AttachStdout ?? false,
    CanRemove: false,
    ContainerID: exec.container.id,
    DetachKeys: toBase64(
      Uint8Array.from(exec.config.DetachKeys ? (parseDetachKeys(exec.config.DetachKeys) ?? []) : []),
    ),
    Pid: exec.pid,
  });
}

/** Returns the error for resizing an exec whose process has ended or never started. */
function resizeRefusal({ id, pid }: Exec, oldWords: boolean): DaemonError {
  if (oldWords) return new DaemonError('not found', 'no such exec');
  return pid === 0
    ? new DaemonError('invalid', 'exec process is not started')
    : new DaemonError('not found', `NotFound: process does not exist ${id}: not found`);
}

/** The routes that run commands inside containers (API-60). */
export const execRoutes: Route<ContainerEngine>[] = [
  { method: 'POST', path: '/containers/{id}/exec', writes: true, handle: create },
  { method: 'POST', path: '/exec/{id}/start', writes: true, handle: start },
  {
    method: 'POST',
    path: '/exec/{id}/resize',
    writes: true,
    handle: (context) => {
      const { daemon } = context.engine;
      const size = terminalSize(context);
      const exec = daemon.execs.get(context.params.id ?? '');
      if (!exec.container.isUp) throw new DaemonError('conflict', notRunningMessage(context, exec.container));
      if (!exec.started) throw new DaemonError('system', 'timeout waiting for exec session ready');
      if (exec.exitCode !== undefined) throw resizeRefusal(exec, daemon.profile.oldWords);
      exec.terminal?.resize(...size);
      return { status: 200, headers: {} };
    },
  },
  { method: 'GET', path: '/exec/{id}/json', writes: false, handle: inspect },
];
