// Confirms or contradicts a connection's port with the server's sockets, or else with its "listening on" lines.
import type { Task } from '../../../api';
import { say } from '../../../formats/message';
import { judgeSockets } from '../../../rules/ports/listeners';
import { loopbackOnly } from '../../../rules/ports/loopback-only';
import { otherPort } from '../../../rules/ports/other-port';
import { portNotServed } from '../../../rules/ports/port-not-served';
import { unknownPort } from '../../../rules/ports/unknown-port';
import type { Outcome, TriedConnection } from '../connection';
import { fails } from '../outcomes';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { listenerIn } from './signs';

/** The codes of partial results whose only doubt is the server's port. */
const portCodes = new Set<Outcome['code']>([undefined, otherPort.code, unknownPort.code]);
/** On these ports, an image often has a web server that logs nothing, in front of its application. */
const webPorts = [80, 443];

/** Returns the server and the port of a connection, unless the copy knows that server's software and its port. */
export function findUnprovenPort(connection: TriedConnection, logged: LoggedSwarm) {
  const { kind, result, hasOpenPort, leadsTo = [], targetPort, hops } = connection;
  const [server] = leadsTo;
  const port = kind === 'port' ? targetPort : (hops?.at(-1)?.port ?? connection.port);
  if (result !== 'works' || !server || !port || leadsTo.length > 1) return undefined;

  // The proxy itself answers a route whose request went no further.
  const isAnsweredByProxy = kind === 'route' && hops?.length === 1;
  return hasOpenPort || !(isAnsweredByProxy || logged.imageOf(server).family) ? { server, port } : undefined;
}

/** Completes a result whose only doubt was the server's port. */
export function confirmPort({
  hasOpenPort,
  isPartial,
  code,
  unknownSettings,
}: TriedConnection): LogVerdict | undefined {
  const isAboutPort = isPartial && hasOpenPort && portCodes.has(code) && !unknownSettings?.length;
  return isAboutPort ? { outcome: { result: 'works', code: undefined, cause: undefined, fix: undefined } } : undefined;
}

export function judgePort(connection: TriedConnection, logged: LoggedSwarm): LogVerdict | undefined {
  const target = findUnprovenPort(connection, logged);
  const ofSockets = target && judgeBySockets(connection, target, logged);
  if (ofSockets) return ofSockets.verdict;

  const [log] = target ? logged.logsOf(target.server) : [];
  if (!target || !log) return undefined;

  const { server, port } = target;
  const listeners = [...(log.start ?? []), ...log.lines].flatMap(({ text }) => {
    const listener = listenerIn(text);
    return listener ? { ...listener, text } : [];
  });
  const onPort = listeners.filter((listener) => listener.port === port);
  if (onPort.some(({ isLoopback }) => !isLoopback)) return confirmPort(connection);
  if (log.isCut && !log.start) return undefined;

  if (onPort[0]) {
    const line = logged.quote(onPort[0].text, log.task);
    const cause = say(
      'The log of {0} shows that it listens only on its loopback address, which no other container reaches: {1}',
      server,
      line,
    );
    return {
      outcome: fails(loopbackOnly.code, cause, say('Let {0} listen on 0.0.0.0.', server), { service: server, port }),
    };
  }

  // The program may have a second port that it doesn't log.
  const main = listeners.find(({ isMain, isLoopback }) => isMain && !isLoopback);
  const exposed = logged.imageOf(server).ports?.value ?? [];
  if (!main || namesPort(log.task, port)) return undefined;
  if (exposed.includes(port) && (exposed.includes(main.port) || webPorts.includes(port))) return undefined;

  const line = logged.quote(main.text, log.task);
  const cause = say(
    'The log of {0} shows that it listens on port {1} instead of {2}: {3}',
    server,
    main.port,
    port,
    line,
  );
  const fix = say('Use port {0}, or let {1} listen on {2}.', main.port, server, port);
  return { outcome: fails(portNotServed.code, cause, fix, { service: server, port }) };
}

function judgeBySockets(
  connection: TriedConnection,
  { server, port }: { readonly server: string; readonly port: number },
  logged: LoggedSwarm,
): { readonly verdict: LogVerdict | undefined } | undefined {
  const service = logged.service(server);
  const sockets = service && judgeSockets(service, port, logged.swarm);
  if (!sockets) return undefined;
  if (sockets.state === 'open') return { verdict: confirmPort(connection) };

  const { code } = sockets.state === 'loopback' ? loopbackOnly : portNotServed;
  const outcome = fails(code, sockets.confirmed, sockets.fix, { service: server, port });
  return { verdict: { outcome, detail: say('The probe has listed the sockets of a running task.') } };
}

function namesPort({ Spec }: Task, port: number): boolean {
  const { Env, Command, Args, Healthcheck } = Spec.ContainerSpec ?? {};
  return [Env, Command, Args, Healthcheck?.Test].flat().join(' ').split(/\D+/).includes(String(port));
}
