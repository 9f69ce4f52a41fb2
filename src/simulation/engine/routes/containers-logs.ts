import type { Profile } from '../../../api';
import { bytesOf } from '../../../formats/octets';
import type { LogLine } from '../../daemon';
import { attributesText, DaemonError, logAttributes } from '../../daemon';
import type { Micros } from '../../runtime';
import { timestamp } from '../../runtime';
import type { EngineRequest, EngineResponse, Route, StreamSink } from '../http';
import { toHttpError } from '../router/errors';
import { isTrue } from '../router/filters';
import { parseQueryTime } from '../router/times';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { atLeast, containerNamed, frame, hijackedInput, logHeaders, rawAnswer } from './containers-context';
import { DetachKeys, parseDetachKeys } from './detach-keys';
import { acceptedStreamType, encodeStreamValue } from './json-stream';

export function noStreamMessage({ namesQueryFaults }: Profile): string {
  return namesQueryFaults
    ? "must specify at least one of 'stdout' or 'stderr'"
    : 'Bad parameters: you must choose at least one stream';
}

/** Parses the `until` parameter of logs. Zero means no limit. */
function logsUntil(query: URLSearchParams, profile: Profile): Micros | undefined {
  return parseQueryTime(query.get('until'), '"until"', profile) || undefined;
}

/** Writes a log line as a frame, or as raw text for a TTY (API-61). */
function write(sink: StreamSink, line: LogLine, tty: boolean, timestamps: boolean, details: string): void {
  send(sink, line, `${timestamps ? `${timestamp(line.time)} ` : ''}${details}${logLineText(line)}`, tty);
}

export function logLineText({ text, partial }: LogLine): string {
  return partial ? text : `${text}\n`;
}

function send(sink: StreamSink, { stream }: LogLine, content: string | Uint8Array, tty: boolean): void {
  sink.write(tty ? content : frame(stream === 'stdout' ? 1 : 2, content));
}

const logs: Route<ContainerEngine> = {
  method: 'GET',
  path: '/containers/{id}/logs',
  writes: false,
  handle: ({ engine, params, query, apiVersion, request }) => {
    const { daemon } = engine;
    const stdout = isTrue(query.get('stdout'));
    const stderr = isTrue(query.get('stderr'));
    if (!stdout && !stderr) throw new DaemonError('invalid', noStreamMessage(daemon.profile));
    const json = jsonType(request, query, apiVersion);
    const container = containerNamed(engine, params.id);
    const since = parseQueryTime(query.get('since'), '"since"', daemon.profile);
    const until = logsUntil(query, daemon.profile);
    const wanted = query.get('tail');
    const tail = wanted !== null && /^\d+$/.test(wanted) ? Number(wanted) : undefined;
    const timestamps = isTrue(query.get('timestamps'));
    const tty = container.config.Tty ?? false;
    const driver = (container.hostConfig.LogConfig as { readonly Type?: string } | undefined)?.Type;
    if (driver === 'none')
      throw new DaemonError('not implemented', 'configured logging driver does not support reading');
    const details = isTrue(query.get('details')) ? attributesText(logAttributes(container, daemon.hostname)) : '';
    const logQuery = {
      stdout,
      stderr,
      ...(since === undefined ? {} : { since }),
      ...(until === undefined ? {} : { until }),
      ...(tail === undefined ? {} : { tail }),
    };
    const stream = (sink: StreamSink) => {
      const print = (lines: readonly LogLine[]) => {
        for (const line of lines) {
          if (json) sink.write(encodeStreamValue(lineAsJson(line), json));
          else write(sink, line, tty, timestamps, details);
        }
      };
      if (!isTrue(query.get('follow')) || !container.isUp) {
        print(daemon.containerLogs(container.id, logQuery).lines);
        sink.end();
        return;
      }
      const { lines, stop } = daemon.containerLogs(container.id, logQuery, { lines: print, ended: () => sink.end() });
      print(lines);
      sink.onClose(stop);
    };
    const headers = json ? { 'content-type': json } : logHeaders(daemon.profile, tty, apiVersion);
    return { status: 200, headers, stream };
  },
};

/** Returns the content type for JSON logs, if a client of API 1.54 or later requests them. */
function jsonType(request: EngineRequest, query: URLSearchParams, version: readonly [number, number]) {
  if (!atLeast(version, 54)) return undefined;
  const format = query.get('format') ?? '';
  if (format !== '' && format !== 'json') throw new DaemonError('invalid', 'unsupported log format');
  return acceptedStreamType(request) ?? (format === 'json' ? 'application/x-ndjson' : undefined);
}

function lineAsJson(line: LogLine): object {
  return { Line: logLineText(line), Source: line.stream, Timestamp: timestamp(line.time) };
}

/**
 * Attaches, and sends any error over the raw connection, because the engine hijacks it before validating the request
 * (API-62).
 */
function attachOrRefuse(context: ContainerContext): EngineResponse {
  try {
    return attach(context);
  } catch (error) {
    const { status, message } = toHttpError(error);
    return {
      status,
      headers: { 'content-type': 'application/vnd.docker.raw-stream' },
      bare: true,
      hijack: true,
      stream: (sink) => {
        sink.write(`${message}\r\n`);
        sink.end();
      },
    };
  }
}

/**
 * Attaches over a WebSocket, on which output is never framed. Before API 1.42, clients get all streams regardless of
 * their parameters.
 */
function attachWebSocket(context: ContainerContext): EngineResponse {
  const query = new URLSearchParams(context.query);
  if (!context.request.headers?.upgrade) {
    // Errors in the request itself take priority over the missing upgrade.
    attach(context);
    return { status: 400, headers: {}, text: 'not websocket protocol' };
  }
  if (!atLeast(context.apiVersion, 42)) for (const stream of ['stdin', 'stdout', 'stderr']) query.set(stream, '1');
  return attach({ ...context, query }, true);
}

/**
 * Attaches to a container: streams new output, with `logs=1` also earlier output, and forwards input if stdin is open
 * (API-62).
 */
function attach(context: ContainerContext, unframed = false): EngineResponse {
  const { engine, params, query, request } = context;
  const { daemon } = engine;
  const container = containerNamed(engine, params.id);
  if (container.status === 'restarting')
    throw new DaemonError('conflict', `container ${container.id} is restarting, wait until the container is running`);
  if (container.status === 'paused')
    throw new DaemonError('conflict', `container ${container.id} is paused, unpause the container before attach`);
  const tty = container.config.Tty ?? false;
  const stdout = isTrue(query.get('stdout'));
  const stderr = isTrue(query.get('stderr'));
  const wantedKeys = query.get('detachKeys') ?? undefined;
  const keys = parseDetachKeys(wantedKeys);
  if (!keys) throw new DaemonError('invalid', `Invalid detach keys (${wantedKeys}) provided`);
  let leave = (): void => {};
  const left = (): void => {
    daemon.events.emit('container', 'detach', container.id, container.attributes);
    leave();
  };
  daemon.events.emit('container', 'attach', container.id, container.attributes);
  if (isTrue(query.get('stdin')) && container.config.OpenStdin) {
    const input = hijackedInput(request, true, tty ? { keys: new DetachKeys(keys), left } : undefined);
    const once = (container.config.StdinOnce ?? false) && !tty;
    if (!container.isUp) daemon.stdin.expect(container.id);
    const pump = (): void => {
      const text = input.take();
      if (text !== '') {
        daemon.stdin.write(container.id, text);
      }
      if (!input.ended) input.onMore(pump);
      else if (once) daemon.stdin.end(container.id);
    };
    pump();
  }
  const plain = tty || unframed;
  return {
    ...rawAnswer(context, tty),
    bare: true,
    stream: (sink) => {
      if (isTrue(query.get('logs'))) {
        for (const line of container.logs.read({ stdout, stderr })) write(sink, line, plain, false, '');
      }
      if (!isTrue(query.get('stream'))) {
        sink.end();
        return;
      }
      leave = () => sink.end();
      // Attached clients get each write whole, with its original bytes; the log stores only text.
      const stopLines = container.logs.followAll((lines) => {
        const first = lines[0]!;
        if (first.stream === 'stdout' ? stdout : stderr)
          send(sink, first, bytesOf(lines.map(logLineText).join('')), plain);
      });
      const stopExit = container.onceExited(() => sink.end());
      sink.onClose(() => {
        stopLines();
        stopExit();
      });
    },
  };
}

export const logRoutes: readonly Route<ContainerEngine>[] = [
  logs,
  { method: 'POST', path: '/containers/{id}/attach', writes: true, handle: attachOrRefuse },
  { method: 'GET', path: '/containers/{id}/attach/ws', writes: true, handle: attachWebSocket },
];
