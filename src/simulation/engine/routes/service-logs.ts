import type { Profile } from '../../../api';
import { compareTaskStates } from '../../../api';
import { strconvError } from '../../../formats/template/literals';
import type { Container, Daemon, LogLine } from '../../daemon';
import { attributesText, logAttributes, logDriverOf } from '../../daemon';
import type { Micros } from '../../runtime';
import { timestamp } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import type { RouteContext, StreamSink } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { Swarm } from '../managers/swarm';
import { isTrue } from '../router/filters';
import { parseQueryTime, unixTime } from '../router/times';
import type { NodeRoute } from './answers';
import { reads } from './answers';
import { frame, logHeaders } from './containers-context';
import { logLineText, noStreamMessage } from './containers-logs';
import { lookup } from './lookup';

/** The routes for the logs of a service or task, collected from the nodes (API-32). */
export const serviceLogRoutes: readonly NodeRoute[] = [
  reads('GET', '/services/{id}/logs', (context) => {
    chosenStreams(context);
    const swarm = context.engine.manager();
    const service = lookup(swarm.store, 'service', context.params.id!);
    const tty = service.Spec.TaskTemplate.ContainerSpec?.TTY ?? false;
    return logs(
      context,
      swarm,
      tty,
      (task) => task.ServiceID === service.ID,
      () => {
        const all = [...swarm.store.tasksOfService(service.ID).values()];
        if (isTrue(context.query.get('follow'))) return all;
        // A manager requests logs only from nodes where a task has run. Those nodes also send the logs of tasks that
        // are still starting.
        const hasRun = ({ Status }: StoredTask) => compareTaskStates(Status.State, 'running') >= 0;
        const asked = new Set(all.filter(hasRun).map(({ NodeID }) => NodeID));
        return all.filter((task) => hasRun(task) || (task.NodeID && asked.has(task.NodeID)));
      },
    );
  }),
  reads('GET', '/tasks/{id}/logs', (context) => {
    chosenStreams(context);
    const swarm = context.engine.manager();
    const task = lookup(swarm.store, 'task', context.params.id!);
    const tty = task.Spec.ContainerSpec?.TTY ?? false;
    return logs(
      context,
      swarm,
      tty,
      ({ ID }) => ID === task.ID,
      () => [task],
    );
  }),
];

/** Requires stdout or stderr to be selected. This is checked before any lookup (API-32). */
function chosenStreams({ query, engine: { profile } }: RouteContext<NodeEngine>) {
  const stdout = isTrue(query.get('stdout'));
  const stderr = isTrue(query.get('stderr'));
  if (!stdout && !stderr) throw new EngineError(profile.namesQueryFaults ? 400 : 500, noStreamMessage(profile));
  return { stdout, stderr };
}

/** Parses `since`. A swarm's logs accept only Unix seconds with an optional fraction. */
function sinceOf(text: string | null, profile: Profile): Micros | undefined {
  if (profile.namesQueryFaults) return parseQueryTime(text, '"since"', profile);
  if (text && !/^-?\d+(?:\.\d+)?$/.test(text)) {
    const [whole = ''] = text.split('.');
    throw new EngineError(500, `could not parse since timestamp: ${strconvError('ParseInt', whole)}`);
  }
  return unixTime(text);
}

/** Parses `tail` as a number of lines; undefined means all. */
function tailOf(text: string | null): number | undefined {
  if (text === null || text === '' || text === 'all') return undefined;
  if (!/^[+-]?\d+$/.test(text)) throw new EngineError(500, 'tail value must be a positive integer or "all"');
  if (Number(text) < 0) throw new EngineError(500, 'negative tail values not supported');
  return Number(text);
}

interface Source {
  readonly task: StoredTask;
  readonly daemon: Daemon;
  readonly container: Container;
}

function logs(
  context: RouteContext<NodeEngine>,
  swarm: Swarm,
  tty: boolean,
  belongs: (task: StoredTask) => boolean,
  tasks: () => readonly StoredTask[],
) {
  const { engine, query, apiVersion } = context;
  const { stdout, stderr } = chosenStreams(context);
  const since = sinceOf(query.get('since'), engine.profile);
  const tail = tailOf(query.get('tail'));
  const options = {
    timestamps: isTrue(query.get('timestamps')),
    details: isTrue(query.get('details')),
    tty,
  };
  const wanted = { stdout, stderr, ...(since === undefined ? {} : { since }), ...(tail === undefined ? {} : { tail }) };
  const stream = (sink: StreamSink) => {
    const stops: (() => void)[] = [];
    const seen = new Set<string>();
    const begin = (task: StoredTask, follow: boolean): void => {
      const source = sourceOf(engine, swarm, task);
      // A log is followed only once its container has started.
      if (!source || seen.has(source.container.id) || (follow && source.container.status === 'created')) return;
      seen.add(source.container.id);
      // A partial line is held back until it is complete or the container exits.
      const begun = new Map<LogLine['stream'], LogLine>();
      let origin = options.details ? undefined : '';
      const send = (line: LogLine) => {
        origin ??= originOf(source);
        write(sink, line, origin, options);
      };
      const print = (lines: readonly LogLine[]) => {
        for (const part of lines) {
          const before = begun.get(part.stream);
          const line = before ? { ...part, text: before.text + part.text } : part;
          begun.delete(line.stream);
          if (line.partial) begun.set(line.stream, line);
          else send(line);
        }
      };
      const ended = () => {
        for (const line of begun.values()) send(line);
      };
      const { lines, stop } = source.daemon.containerLogs(
        source.container.id,
        wanted,
        follow ? { lines: print, ended } : undefined,
      );
      print(lines);
      if (!follow && !source.container.isUp) ended();
      stops.push(stop);
    };
    const follow = isTrue(query.get('follow'));
    for (const task of tasks()) begin(task, follow);
    if (!follow) {
      const missing = missingLogs(engine, swarm, tasks());
      if (missing !== undefined) sink.write(tty ? missing : frame(3, missing));
      sink.end();
      return;
    }
    engine.hold(sink);
    // New tasks are followed as soon as they have a container.
    const watch = swarm.store.watch(['task'], (changes) => {
      for (const { kind, action, object } of changes) {
        if (kind === 'task' && action !== 'remove' && object.Status.ContainerStatus && belongs(object))
          begin(object, true);
      }
    });
    sink.onClose(() => {
      watch.stop();
      for (const stop of stops) stop();
    });
  };
  return { status: 200, headers: logHeaders(engine.profile, tty, apiVersion), stream };
}

/** Returns the error with which a manager ends an incomplete log stream, or undefined if the logs are complete. */
function missingLogs(engine: NodeEngine, swarm: Swarm, tasks: readonly StoredTask[]): string | undefined {
  const isOff = (id: string): boolean =>
    !swarm.store.get('node', id) ||
    engine.cluster.engines.every(
      ({ membership, power }) => membership?.swarm !== swarm || membership.nodeID !== id || power === 'off',
    );
  const nodes = new Set(tasks.flatMap(({ NodeID }) => (NodeID && isOff(NodeID) ? [NodeID] : [])));
  const reasons = [
    ...[...nodes].map((id) => `node ${id} is not available`),
    ...tasks.filter(({ NodeID }) => !NodeID).map(({ ID }) => `task ${ID} has not been scheduled`),
  ];
  if (reasons.length === 0) return undefined;
  const why = `some logs could not be retrieved for the following reasons: ${reasons.join(', ')}`;
  return `Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. ${why}\n`;
}

function sourceOf(engine: NodeEngine, swarm: Swarm, task: StoredTask): Source | undefined {
  const id = task.Status.ContainerStatus?.ContainerID;
  const node = engine.cluster.engines.find(
    ({ membership }) => membership?.swarm === swarm && membership.nodeID === task.NodeID,
  );
  if (!id || !node || node.power === 'off' || !swarm.store.get('node', task.NodeID!)) return undefined;
  const container = node.daemon.containers.find(id);
  // With the log driver `none` there is nothing to send; engine 20.10 reports no error for that.
  if (!container || logDriverOf(container) === 'none') return undefined;
  return { task, daemon: node.daemon, container };
}

function originOf({ task, daemon, container }: Source): string {
  return attributesText({
    ...logAttributes(container, daemon.hostname),
    'com.docker.swarm.node.id': task.NodeID!,
    'com.docker.swarm.service.id': task.ServiceID!,
    'com.docker.swarm.task.id': task.ID,
  });
}

function write(
  sink: StreamSink,
  line: LogLine,
  origin: string,
  { timestamps, tty }: { readonly timestamps: boolean; readonly tty: boolean },
): void {
  const time = timestamps ? `${timestamp(line.time)} ` : '';
  const text = `${time}${origin}${logLineText(line)}`;
  sink.write(tty ? text : frame(line.stream === 'stdout' ? 1 : 2, text));
}
