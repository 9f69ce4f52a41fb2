// Tries one connection of any kind on a copy.

import { say } from '../../formats/message';
import { portNotServed } from '../../rules/ports/port-not-served';
import { unreadConfig } from '../../rules/secrets/unread-config';
import { untriedLogin } from '../../rules/secrets/untried-login';
import { hasTls } from '../../simulation/daemon/guest';
import { traceConnection } from '../../simulation/engine/lab/http';
import { judgeBoundPort } from './bound-name';
import { judgeChangedServer } from './changed-server';
import type { Declared } from './collect';
import { isOwnHost } from './collect';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { areOneApplication, failsBySharedName } from './name-owners';
import { explainOpenResult } from './open-results';
import { decidedBy, maybeUnused, noTaskOutcome, notChecked, unknownSetup } from './outcomes';
import { keepUsablePorts } from './port-advice';
import { findRangeStarts } from './port-ranges';
import { confirmReplicaPaths } from './replica-paths';
import { failsByEngine, tryOwnEngine } from './try-engine';
import { tryLogin } from './try-login';
import { outcomeOfTrace, tryName } from './try-name';
import { tryRoute, tryUpstream } from './try-route';
import { offerUnusedServer } from './unknown-names';

export function tryConnection(copy: CopyView, connection: Declared): Outcome {
  const { service, host, detail } = connection;
  const [task] = copy.tasksOf(service);
  if (!task) return explainOpenResult(copy, noTaskOutcome(service));

  const outcome = confirmReplicaPaths(copy, connection, tryFrom(copy, task, connection));
  const unread = judgeUnreadFile(copy, connection);
  if (unread) return { leadsTo: outcome.leadsTo, ...unread };
  if (!detail?.isDoubtful || outcome.result !== 'fails') return explainOpenResult(copy, outcome);

  const fix = outcome.fix && say('If it does: {0}', [outcome.fix]);
  return decidedBy(fix, { ...outcome, ...maybeUnused(service, host) });
}

/** Returns an open result for an address in a file that its service never reads. */
function judgeUnreadFile(copy: CopyView, { service, declaredIn, detail }: Declared): Outcome | undefined {
  if (declaredIn.kind !== 'file' || !detail?.isDoubtful) return undefined;

  const { path } = declaredIn;
  const unread = copy.unreadFilesOf(service);
  if (!unread?.paths.includes(path)) return undefined;

  const cause = say('{0} never reads {1}, because it takes its settings from {2}.', service, path, unread.expected);
  return decidedBy(say('Change the file’s target, or name it in the command.'), notChecked(cause, unreadConfig.code));
}

function tryFrom(copy: CopyView, task: RunningTask, connection: Declared): Outcome {
  const { kind, service, host, port, detail: { upstream, protocol } = {} } = connection;
  if (kind === 'port') return tryPort(copy, task, connection);
  if (kind === 'route') {
    const outcome = tryRoute(copy, connection);
    return failsByEngine(copy, connection, outcome.proxy) ?? outcome;
  }

  const question = { from: service, name: host, port };
  if (upstream) return { question, ...tryUpstream(copy, upstream), proxy: service };

  // Only a proxy's engine is listed with such a host.
  if (isOwnHost(host)) return tryOwnEngine(task, { host, port });

  const outcome = offerUnusedServer(copy, connection, tryName(copy, task, { host, port, protocol }));
  const { leadsTo } = outcome;
  const [server] = leadsTo ?? [];
  const hops = [{ host, port, service: server }];

  if (outcome.result !== 'works' || !server) return { ...outcome, question, hops };

  // The DNS panel can't show a refused login, so that outcome has no question.
  const refusal = judgeLogins(copy, connection, leadsTo ?? []);
  if (refusal?.code === untriedLogin.code)
    return { ...(outcome.isPartial ? outcome : refusal), leadsTo, question, hops };
  return refusal ? { ...refusal, leadsTo, hops } : { ...outcome, question, hops };
}

/** If a name has several owners and one refuses the client, the name is the cause: the password may fit another. */
function judgeLogins(copy: CopyView, connection: Declared, servers: readonly string[]): Outcome | undefined {
  const { service, host, detail: { login } = {} } = connection;
  const outcomes = servers.map((server) => {
    const ofLogin = login && tryLogin(copy, service, server, login);
    if (ofLogin?.result === 'fails') return ofLogin;

    return judgeChangedServer(copy, service, server, login !== undefined && !login.isFile) ?? ofLogin;
  });

  const refusals = outcomes.filter((outcome) => outcome?.result === 'fails');
  if (refusals.length === 0) return outcomes.find(Boolean);

  const refuseAsOne = refusals.length === servers.length && areOneApplication(servers.map((one) => copy.service(one)));
  return refuseAsOne ? refusals[0] : failsBySharedName(copy, copy.service(service), host, servers);
}

function tryPort(copy: CopyView, task: RunningTask, { service, port, targetPort, detail }: Declared): Outcome {
  if (detail?.protocol !== 'tcp') return notChecked(say('Only TCP ports are tested.'));

  const published = port ?? task.container.ports?.find(({ target }) => target === targetPort)?.published;
  if (published === undefined || targetPort === undefined) return unknownSetup(service);

  const response = traceConnection(task.engine, undefined, task.engine.address, published);
  const ports = copy.service(service).Spec.EndpointSpec?.Ports ?? [];
  const usesMesh = ports.every(({ TargetPort, PublishMode }) => TargetPort !== targetPort || PublishMode !== 'host');
  const traced = outcomeOfTrace(copy, response, task, targetPort);
  const outcome = (usesMesh && traced.result === 'works' && judgeBoundPort(copy, task, targetPort)) || traced;

  const isTls = [published, targetPort].some((one) => hasTls(undefined, one));
  const taken = ports.flatMap(({ Protocol = 'tcp', TargetPort }) => (Protocol === 'tcp' ? TargetPort : []));

  return {
    ...keepUsablePorts(outcome, task, { port: targetPort, isTls, taken }),
    ...(outcome.code === portNotServed.code && { subject: { service, port: findRangeStarts(ports).get(targetPort) } }),
    leadsTo: [service],
    question: { from: service, name: service, port: targetPort },
    hops: [{ port: published, service }],
  };
}
