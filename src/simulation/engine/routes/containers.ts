import type { ContainerConfig, EndpointSettings, HostConfig, Profile } from '../../../api';
import { listFilters, platformText } from '../../../api';
import { goQuote, strconvError } from '../../../formats/template/literals';
import type { Container } from '../../daemon';
import {
  containerInspect,
  containerTop,
  DaemonError,
  networkingErrors,
  signalNumber,
  warningsOf,
  writtenBytes,
} from '../../daemon';
import { millisecond, second } from '../../runtime';
import type { EngineResponse, Route } from '../http';
import { bodyText } from '../router/body';
import { checkFilterKeys, isTrue, matchLabels, parseFilters } from '../router/filters';
import { untilFilter } from '../router/times';
import { noContent } from './answers';
import { archiveRoutes } from './containers-archive';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { atLeast, awaitDaemon, containerNamed, jsonAnswer, manifestFor } from './containers-context';
import { listRoute } from './containers-list';
import { logRoutes } from './containers-logs';
import { statsRoutes } from './containers-stats';
import { adjustForVersion } from './older-fields';
import { localVariant, readPlatform } from './platform';

type CreateBody = ContainerConfig & {
  readonly HostConfig?: HostConfig;
  readonly NetworkingConfig?: {
    readonly EndpointsConfig?: Readonly<Record<string, EndpointSettings | null>> | null;
  } | null;
};

/** Returns the stop signal that a client requests, which is possible since API 1.42. */
function signalOf({ query, apiVersion }: ContainerContext): number | undefined {
  return atLeast(apiVersion, 42) ? signalNumber(query.get('signal') ?? '') : undefined;
}

function containerOf({ engine, params, request }: ContainerContext): Container {
  return request.still ? engine.daemon.containers.get(params.id ?? '') : containerNamed(engine, params.id);
}

function unreadableAddress(networks: Readonly<Record<string, EndpointSettings>>): string | undefined {
  const addresses = Object.values(networks).map(({ IPAMConfig }) => IPAMConfig?.IPv4Address);
  const wrong = addresses.find((address) => address && !/^(?:\d{1,3}\.){3}\d{1,3}$/.test(address));
  return wrong && `invalid IPv4 address: ${wrong}`;
}

function create({ engine, query, json, apiVersion, request }: ContainerContext): EngineResponse {
  const { daemon } = engine;
  const { oldWords: old, checksNetworks, containerdStore, strictBodies } = daemon.profile;
  if (strictBodies && bodyText(request.body) === '')
    throw new DaemonError('invalid', 'invalid JSON: got EOF while reading request body');
  const body = json<CreateBody>('container');
  const { HostConfig: given, NetworkingConfig: networking, ...own } = body;
  if (Object.keys(own).length === 0)
    throw new DaemonError('invalid', `${old ? 'C' : 'c'}onfig cannot be empty in order to create a container`);
  const name = query.get('name') ?? undefined;
  const wanted = {
    config: own,
    hostConfig: given,
    networks: Object.fromEntries(
      Object.entries(networking?.EndpointsConfig ?? {}).map(([key, settings]) => [key, settings ?? {}]),
    ),
  };
  const { config, hostConfig, networks, warnings } = adjustForVersion(wanted, apiVersion, daemon.profile);
  if (!atLeast(apiVersion, 44) && Object.keys(networks).length > 1)
    throw new DaemonError(
      'invalid',
      `Container cannot be ${old ? 'connected to' : 'created with multiple'} network endpoints: ${Object.keys(networks).join(', ')}`,
    );
  // Engine 20.10 only parses addresses at create time, and rejects invalid network settings when the container starts.
  const errors = checksNetworks
    ? networkingErrors(networking?.EndpointsConfig ?? {}, (name) => daemon.networks.find(name), daemon.profile)
    : unreadableAddress(networks);
  if (errors !== undefined) throw new DaemonError('invalid', errors);
  const mode = hostConfig?.NetworkMode || 'default';
  // Docker 1.9 has no resolver for link aliases on user-defined networks (TALK-3).
  if (engine.era === '1.9' && hostConfig?.Links?.length && !['default', 'bridge', 'host', 'none'].includes(mode))
    throw new DaemonError(
      'invalid',
      "conflicting options: --net=<NETWORK> can't be used with links. This would result in undefined behavior",
    );
  const other = readPlatform(query.get('platform') ?? '', daemon.architecture, old);
  const variant = other === undefined ? undefined : localVariant(other, daemon, daemon.images.get(config.Image ?? ''));
  if (other !== undefined && config.Image && !variant) {
    const own = platformText(daemon.architecture);
    const why = old
      ? `does not match the specified platform: wanted ${other}, actual: ${own}`
      : containerdStore
        ? `does not provide the specified platform (${other})`
        : `its platform (${own}) does not match the specified platform (${other})`;
    throw new DaemonError('not found', `image with reference ${config.Image} was found but ${why}`);
  }
  const container = daemon.containers.create({
    ...(name === undefined ? {} : { name }),
    config,
    ...(hostConfig ? { hostConfig } : {}),
    networks,
    ...(variant && { architecture: variant }),
  });
  return jsonAnswer(
    { Id: container.id, Warnings: [...warningsOf(hostConfig ?? {}, daemon.profile), ...warnings] },
    201,
  );
}

/** Parses the timeout `t`, given in seconds. A negative value means no limit. */
function timeoutOf(query: URLSearchParams, fault: 'invalid' | 'system' = 'system'): number | undefined {
  const text = query.get('t');
  if (text === null || text === '') return undefined;
  if (!/^[+-]?\d+$/.test(text)) throw new DaemonError(fault, strconvError('Atoi', text));
  return Number(text) < 0 ? 365 * 86_400 * second : Number(text) * second;
}

/** Returns a container's exit code, and the error if it couldn't start. */
function outcome(profile: Profile, { exitCode, error, status }: Container) {
  const none = profile.emptyFields ? { Error: null } : {};
  return { ...(error === '' || status === 'removing' ? none : { Error: { Message: error } }), StatusCode: exitCode };
}

/** The time after a container's exit by which its last output has been read. */
const outputDrainDelay = 20 * millisecond;

function wait(context: ContainerContext): EngineResponse {
  const { engine } = context;
  const container = containerOf(context);
  const condition = context.query.get('condition') || 'not-running';
  const known = ['not-running', 'next-exit', 'removed'].includes(condition);
  // Engine 20.10 treats an unknown wait condition as `not-running`.
  if (!known && engine.daemon.profile.checksQueries)
    throw new DaemonError('invalid', `invalid condition: ${goQuote(condition)}`);
  return {
    status: 200,
    headers: { 'content-type': 'application/json' },
    stream: (sink) => {
      const { sim, profile } = engine.daemon;
      const answer = () => `${JSON.stringify(outcome(profile, container))}\n`;
      const say = (text: string) => {
        sink.write(text);
        sink.end();
      };
      let said = false;
      const sayEnd = () => {
        if (said) return;
        said = true;
        const text = answer();
        // Delay the wait response until attached clients have the container's last output, since clients read both at
        // the same time.
        const due = container.finishedAt + outputDrainDelay;
        if (due <= sim.now) say(text);
        else sim.after(due - sim.now, () => say(text));
      };
      if ((condition === 'not-running' || !known) && !container.isUp) {
        sayEnd();
        return;
      }
      sink.onClose(condition === 'removed' ? container.onceRemoved(sayEnd) : container.onceExited(sayEnd));
    },
  };
}

export function notRunningMessage({ engine }: ContainerContext, { id }: Container): string {
  return `${engine.daemon.profile.oldWords ? 'Container' : 'container'} ${id} is not running`;
}

/** Parses a terminal's rows and columns. Throws 400 for non-numbers, and since engine 28 for values outside 32 bits. */
export function terminalSize({ query, engine }: ContainerContext): readonly [number, number] {
  const size = (key: 'h' | 'w') => {
    const text = query.get(key) ?? '';
    if (engine.daemon.profile.checksQueries) {
      const number = /^-?\d+$/.test(text) ? Number(text) : undefined;
      const inRange = number !== undefined && !text.startsWith('-') && number < 2 ** 32;
      const what = key === 'h' ? 'height' : 'width';
      const why = number === undefined ? 'invalid syntax' : 'value out of range';
      if (!inRange) throw new DaemonError('invalid', `invalid resize ${what} ${JSON.stringify(text)}: ${why}`);
      return number;
    }
    if (!/^[+-]?\d+$/.test(text)) throw new DaemonError('invalid', strconvError('Atoi', text));
    return Number(text);
  };
  return [size('h'), size('w')];
}

function prune({ engine: { daemon }, query }: ContainerContext): EngineResponse {
  const filters = parseFilters(query, daemon.profile, 400);
  checkFilterKeys(filters, listFilters['unused containers'], daemon.profile.oldWords);
  const until = untilFilter(filters, daemon.sim.now, daemon.profile.ownFaults);
  const removed: string[] = [];
  let space = 0;
  for (const container of daemon.containers.list()) {
    if (container.isUp || daemon.containers.isStarting(container)) continue;
    if (!matchLabels(filters, 'label', container.config.Labels)) continue;
    if (filters.has('label!') && matchLabels(filters, 'label!', container.config.Labels)) continue;
    if (until !== undefined && container.created > until) continue;
    space += writtenBytes(container, daemon.profile);
    daemon.containers.remove(container, { force: false, volumes: false }, () => {});
    removed.push(container.id);
  }
  daemon.events.emitPrune('container', space);
  return jsonAnswer({ ContainersDeleted: removed.length > 0 ? removed : null, SpaceReclaimed: space });
}

function route(
  method: string,
  path: string,
  writes: boolean,
  handle: Route<ContainerEngine>['handle'],
): Route<ContainerEngine> {
  return { method, path, writes, handle };
}

/** The container routes of a node (API-40 to API-42, API-61, API-62). */
export const containerRoutes: Route<ContainerEngine>[] = [
  listRoute,
  route('POST', '/containers/create', true, create),
  route('POST', '/containers/prune', true, prune),
  route('GET', '/containers/{id}/json', false, (context) =>
    jsonAnswer(
      containerInspect(containerOf(context), {
        size: isTrue(context.query.get('size')),
        // Before API 1.45, the short ID is listed as an alias.
        shortIdAlias: !atLeast(context.apiVersion, 45),
        manifest: manifestFor(context),
        isPlain: atLeast(context.apiVersion, 52),
        profile: context.engine.daemon.profile,
      }),
    ),
  ),
  route('GET', '/containers/{id}/top', false, (context) => {
    const container = containerOf(context);
    if (!container.isUp) throw new DaemonError('conflict', notRunningMessage(context, container));
    if (container.status === 'restarting')
      throw new DaemonError('conflict', `Container ${container.id} is restarting, wait until the container is running`);
    const { daemon } = context.engine;
    const answer = jsonAnswer(containerTop(container, context.query.get('ps_args') || '-ef'));
    daemon.events.emitQuestion('container', 'top', container.id, container.attributes);
    return answer;
  }),
  route('POST', '/containers/{id}/update', true, (context) => {
    const given = context.json<HostConfig>('update');
    const { daemon } = context.engine;
    // Per-device limits can be changed since API 1.55; earlier versions ignore them.
    const ofDevices = (key: string) => /^Blkio.*Device/.test(key);
    const change = atLeast(context.apiVersion, 55)
      ? given
      : Object.fromEntries(Object.entries(given).filter(([key]) => !ofDevices(key)));
    daemon.containers.update(containerOf(context), change);
    return jsonAnswer({ Warnings: null });
  }),
  route('POST', '/containers/{id}/start', true, (context) => {
    // Since API 1.24, a start request can't have a configuration in its body. The `{}` or `null` that some clients send
    // is still allowed.
    if ((bodyText(context.request.body)?.length ?? 0) > 7 && atLeast(context.apiVersion, 24))
      throw new DaemonError(
        'invalid',
        'starting container with non-empty request body was deprecated since API v1.22 and removed in v1.24',
      );
    const container = containerOf(context);
    return awaitDaemon((done) => context.engine.daemon.containers.start(container, done), noContent);
  }),
  route('POST', '/containers/{id}/stop', true, (context) => {
    const timeout = timeoutOf(context.query, context.engine.daemon.profile.namesQueryFaults ? 'invalid' : 'system');
    const container = containerOf(context);
    const signal = signalOf(context);
    return awaitDaemon(
      (done) => context.engine.daemon.containers.stop(container, timeout, done, true, signal),
      noContent,
    );
  }),
  route('POST', '/containers/{id}/restart', true, (context) => {
    const timeout = timeoutOf(context.query);
    const container = containerOf(context);
    const failed = (error: DaemonError) =>
      new DaemonError('system', `Cannot restart container ${context.params.id}: ${error.message}`);
    return awaitDaemon(
      (done) =>
        context.engine.daemon.containers.restart(
          container,
          timeout,
          (error) => done(error && failed(error)),
          signalOf(context),
        ),
      noContent,
    );
  }),
  route('POST', '/containers/{id}/kill', true, (context) => {
    const signal = context.query.get('signal') || 'SIGKILL';
    const { containers, profile } = context.engine.daemon;
    const id = context.params.id ?? '';
    if (!containers.find(id)) {
      containers.checkSignal(signal);
      const cannot = profile.oldWords ? 'Cannot' : 'cannot';
      throw new DaemonError('not found', `${cannot} kill container: ${id}: No such container: ${id}`);
    }
    const container = containerOf(context);
    if (!/^(?:(?:SIG)?KILL|9)$/i.test(signal)) {
      containers.kill(container, signal, id);
      return noContent;
    }
    // For SIGKILL, the response waits until the container has exited.
    return awaitDaemon((done) => {
      containers.kill(container, signal, id);
      if (container.isUp) container.onceExited(() => done());
      else done();
    }, noContent);
  }),
  route('POST', '/containers/{id}/pause', true, (context) => {
    context.engine.daemon.containers.pause(containerOf(context));
    return noContent;
  }),
  route('POST', '/containers/{id}/unpause', true, (context) => {
    context.engine.daemon.containers.unpause(containerOf(context));
    return noContent;
  }),
  route('POST', '/containers/{id}/rename', true, (context) => {
    const name = context.query.get('name') ?? '';
    if (name === '') throw new DaemonError('invalid', 'Neither old nor new names may be empty');
    context.engine.daemon.containers.rename(containerOf(context), name);
    return noContent;
  }),
  route('POST', '/containers/{id}/resize', true, (context) => {
    const size = terminalSize(context);
    const container = containerOf(context);
    if (!container.isUp) throw new DaemonError('conflict', notRunningMessage(context, container));
    container.running?.terminal?.resize(...size);
    const [height, width] = size.map(String) as [string, string];
    context.engine.daemon.events.emit('container', 'resize', container.id, container.attributes, { height, width });
    return { status: 200, headers: {} };
  }),
  // The response is a stream, so that a waiting client doesn't block the `RequestRunner`. The route changes nothing.
  route('POST', '/containers/{id}/wait', true, wait),
  route('DELETE', '/containers/{id}', true, (context) => {
    const container = containerOf(context);
    const { query } = context;
    if (isTrue(query.get('link')))
      throw new DaemonError('system', 'Conflict, cannot remove the default link name of the container');
    return awaitDaemon(
      (done) =>
        context.engine.daemon.containers.remove(
          container,
          { force: isTrue(query.get('force')), volumes: isTrue(query.get('v')) },
          done,
          context.params.id,
        ),
      noContent,
    );
  }),
  // A name such as `web/db` removes the link, not the container.
  route('DELETE', '/containers/{id}/{alias}', true, (context) => {
    const container = containerOf(context);
    const { alias = '' } = context.params;
    const links = container.hostConfig.Links ?? [];
    const rest = links.filter((link) => (link.split(':')[1] ?? link) !== alias);
    if (!isTrue(context.query.get('link')) || rest.length === links.length)
      throw new DaemonError('not found', `No such container: ${context.params.id}/${alias}`);
    container.hostConfig = { ...container.hostConfig, Links: rest };
    return noContent;
  }),
  ...logRoutes,
  ...archiveRoutes,
  ...statsRoutes,
];
