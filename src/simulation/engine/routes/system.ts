import type { EventMessage } from '../../../api';
import { shortestHubPassword } from '../../../formats/reference';
import { engineSettings } from '../../daemon';
import { matchesEventFilters } from '../events/event-filter';
import { keptEvents } from '../events/swarm-events';
import type { EngineResponse, RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { parseFilters } from '../router/filters';
import { parseQueryTime } from '../router/times';
import { systemInfo } from '../system/info';
import { systemVersion } from '../system/version';
import type { NodeRoute } from './answers';
import { ok, reads, writes } from './answers';
import { buildRoutes } from './build';
import { atLeast } from './containers-context';
import { acceptedStreamType, encodeStreamValue } from './json-stream';
import { pluginRoutes } from './plugins';

/**
 * The routes `_ping`, `version`, `info` and `events`, and stubs for features that aren't simulated (API-5, 70, 80, 81).
 */
export const systemRoutes: readonly NodeRoute[] = [
  reads('GET', '/_ping', ({ engine }) => ping(engine, false)),
  reads('HEAD', '/_ping', ({ engine }) => ping(engine, true)),
  reads('GET', '/version', ({ engine }) =>
    ok(
      systemVersion(
        { ...engine.profile, engineVersion: engine.release },
        engine.cluster.config.kernelVersion,
        engine.machine.architecture,
        engineSettings(engine.daemon.disk.files).isExperimental,
      ),
    ),
  ),
  reads('GET', '/info', ({ engine, request, apiVersion }) =>
    engine.afterWaiting(request, () => ok(systemInfo(engine, apiVersion))),
  ),
  reads('GET', '/events', events),
  // A login is journaled because it can change state: at a registry inside the swarm, it advances the load balancer and
  // appears in the registry's log.
  writes('POST', '/auth', logIn),
  ...pluginRoutes,
  ...buildRoutes,
  reads('GET', '/containers/{id}/checkpoints', experimental),
  reads('POST', '/containers/{id}/checkpoints', experimental),
  reads('DELETE', '/containers/{id}/checkpoints/{name}', experimental),
];

function experimental(): never {
  const help = 'Start the Docker daemon in experimental mode in order to enable it.';
  throw new EngineError(501, `This experimental feature is disabled by default. ${help}`);
}

/**
 * Logs in to a registry. A registry in the cluster checks the account. Others accept any account, except that Docker
 * Hub rejects an empty user name or a too short password.
 */
function logIn(context: RouteContext<NodeEngine>): EngineResponse {
  const { engine } = context;
  const { username = '', password = '', serveraddress = '', identitytoken = '' } = accountOf(context);
  engine.daemon.images.logIn(serveraddress, `${username}:${password}`);
  const { down } = engine.cluster.registry;
  if (down !== undefined) throw new EngineError(500, down);
  const hub = /^(?:https?:\/\/)?(?:(?:index|registry-1)\.)?docker\.io(?:\/|$)/.test(serveraddress || 'docker.io');
  if (hub && identitytoken === '' && (username === '' || password.length < shortestHubPassword)) {
    const refusal = 'Get "https://registry-1.docker.io/v2/": unauthorized: incorrect username or password';
    throw new EngineError(401, refusal);
  }
  return ok({ Status: 'Login Succeeded', IdentityToken: '' });
}

/** Reads the credentials in a body. Engine 29 reports invalid JSON as an error of the `X-Registry-Auth` header. */
function accountOf({ engine, json }: RouteContext<NodeEngine>): Readonly<Record<string, string>> {
  try {
    return json('auth');
  } catch (error) {
    if (!engine.profile.namesQueryFaults) throw error;
    throw new EngineError(400, `invalid X-Registry-Auth header: invalid JSON: ${(error as Error).message}`);
  }
}

/** Answers a ping. Engines since 28 include the swarm's state in a header, and 20.10 doesn't. */
function ping(engine: NodeEngine, head: boolean): EngineResponse {
  return {
    status: 200,
    headers: {
      ...(head ? { 'Content-Length': '0' } : {}),
      'Cache-Control': 'no-cache, no-store, must-revalidate',
      Pragma: 'no-cache',
      ...(engine.profile.pingSwarmHeader ? { 'Builder-Version': '2', Swarm: engine.swarmHeader } : {}),
      'Content-Type': 'text/plain; charset=utf-8',
    },
    text: 'OK',
  };
}

/** Drops an event's legacy fields `status`, `id` and `from`, as API 1.52 does. */
function withoutOldFields({ status: _, id: __, from: ___, ...event }: EventMessage): object {
  return event;
}

/** Adds the legacy event fields for older clients of engine 29, which also sorts the keys alphabetically. */
function withOldFields({ Type, Action, Actor, scope, time, timeNano, status, id, from }: EventMessage): object {
  const { ID, Attributes } = Actor;
  return { Action, Actor: { Attributes, ID }, Type, from, id, scope, status, time, timeNano };
}

/** Replays the matching retained events, then streams new events until `until` or until the client disconnects. */
function events({ engine, query, request, apiVersion }: RouteContext<NodeEngine>): EngineResponse {
  const since = parseQueryTime(query.get('since'), "'since'", engine.profile);
  const until = parseQueryTime(query.get('until'), "'until'", engine.profile);
  if (since !== undefined && until !== undefined && until < since)
    throw new EngineError(
      400,
      `\`since\` time (${query.get('since')}) cannot be after \`until\` time (${query.get('until')})`,
    );
  const filters = parseFilters(query, engine.profile);
  const { sim } = engine.cluster;
  const past =
    since === undefined && until === undefined
      ? []
      : retainedEvents(engine).filter((event) => {
          const time = event.timeNano / 1_000;
          return time >= (since ?? 0) && time <= (until || Number.POSITIVE_INFINITY);
        });
  const plain = atLeast(apiVersion, 52);
  const { leanAnswers } = engine.profile;
  const asked = leanAnswers ? acceptedStreamType(request) : undefined;
  const type = asked ?? (plain ? 'application/jsonl' : 'application/json');
  const shown = plain ? withoutOldFields : leanAnswers ? withOldFields : (event: EventMessage) => event;
  const line = (event: EventMessage) => encodeStreamValue(shown(event), type);
  return {
    status: 200,
    headers: { 'Content-Type': type },
    stream: (sink) => {
      for (const event of past) if (matchesEventFilters(filters, event)) sink.write(line(event));
      if (until !== undefined && until <= sim.now) {
        sink.end();
        return;
      }
      engine.hold(sink);
      const stop = engine.subscribeEvents((event) => {
        if (matchesEventFilters(filters, event)) sink.write(line(event));
      });
      const end = until === undefined ? undefined : sim.at(until, () => sink.end());
      sink.onClose(() => {
        stop();
        end?.cancel();
      });
    },
  };
}

/** Returns the retained events. The engine's own events and its swarm's events share one buffer. */
function retainedEvents(engine: NodeEngine): EventMessage[] {
  const all = [...engine.daemon.events.list(), ...(engine.managedSwarm?.events.list() ?? [])];
  return all.sort((a, b) => a.timeNano - b.timeNano).slice(-keptEvents);
}
