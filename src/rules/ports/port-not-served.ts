import { changePartTo } from '../../stack/checks/change-to';
import { isServed, usualPorts } from '../../stack/checks/discovery/served-ports';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { losesTls } from '../../stack/fixes/ports';
import { valueOffsetOf } from '../../stack/proxies/pairs';
import type { Cause, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';
import type { Lookup } from '../names/lookups';
import { listLookups } from '../names/lookups';
import type { ProxiedService } from '../routes/proxied-services';
import { listProxiedServices } from '../routes/proxied-services';
import { judgeSockets, listListeners, toPortSettings } from './listeners';
import { publishedPorts } from './published-ports';

export const connectionRefused: UsualSymptom = {
  title: 'A connection is refused',
  text: /ECONNREFUSED|connection refused|ConnectionRefused|connect to \w+ server on .*\(111\)/i,
  manual: 'network-troubles.md#follow-a-request',
};

/** These programs don't say why. */
export const connectionFails: UsualSymptom = {
  title: 'A connection can’t be opened',
  text: /Failed to connect to \S+ port \d+|Could(?: not|n't) connect to server|Can't connect to \w+ server on|Unable to connect to \S+:\d+|Communications link failure/i,
  manual: 'network-troubles.md#follow-a-request',
};

export const badGateway: UsualSymptom = {
  title: 'A proxy answers 502 Bad Gateway',
  text: /bad gateway|no live upstreams/i,
  question: /^(?:(?:http|status|error|code) )*502(?: error)?$/i,
  manual: 'network-troubles.md#proxies',
};

export const portNotServed: Cause = {
  code: 'port-not-served',
  provenBy: 'server',
  test: testPort,
  level: 'harm',
  connectionResult: 'fails',
  mayExplainFailure: true,
  inFiles: checkPorts,
  page: {
    title: 'The other service does not listen on this port',
    what: 'The name resolves, but the service refuses the connection.',
    rule: 'Services reach each other on the port of the container. In `8080:80`, port 8080 is only for connections from outside.',
    details: [
      'If the server logs "Listening on port 3000", a connection to another port may still work. Swarmscope says that it fails only if it has read the task’s whole log, and neither the server’s settings nor its image name the connection’s port.',
      'A server that listens only at its own host name refuses the routing mesh. Flags such as `--host $HOSTNAME --port 80` show that. The standalone server of Next.js does it unless you set `HOSTNAME=0.0.0.0`.',
      'In files, it is harm if Swarmscope knows all ports of the server’s image. An unserved published port beside a served one is only a warning.',
    ],
    fix: 'Use the container port, which is the number after the colon.',
  },
};

function checkPorts(facts: FileFacts, report: Report): void {
  const { view } = facts;
  checkTargetPorts(view, report);
  for (const lookup of listLookups(facts, 'reached')) checkAddress(view, report, lookup);
  for (const route of listProxiedServices(view)) checkPortLabel(report, route);
}

/** Reports published ports whose target the image doesn't listen on. */
function checkTargetPorts(view: StackView, report: Report): void {
  const known = view.services.filter(([, service]) => service.ports && usualPorts(service));
  for (const { service: name, path, target, protocol } of publishedPorts(view, known)) {
    const service = view.config.services[name]!;
    // Skip a service with `build`, `entrypoint` or `env_file`, which may add settings that the file doesn't show.
    // Ignore `ports` and `expose`, which don't prove that the image listens.
    const isPlain = ['build', 'entrypoint', 'env_file'].every((key) => !view.has(['services', name, key]));
    // A target that an unset variable holds is 0.
    if (protocol !== 'tcp' || !isPlain || typeof target !== 'number' || target === 0) continue;
    const served = isServed({ ...service, ports: [], expose: [] }, target);
    if (served.answers || hasUnknownPart([service.command, service.environment])) continue;
    const message = say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', name, target, served.inside);
    const hasOtherWayIn = service.ports?.some((other) => usualPorts(service)?.includes(Number(other.target)));
    report.add(view, path, hasOtherWayIn ? 'warning' : 'harm', message);
  }
}

function checkAddress(view: StackView, report: Report, { reference, target }: Lookup<'reached'>): void {
  const service = view.config.services[target.service]!;
  if (reference.port === undefined) return;
  const served = isServed(service, reference.port);
  if (served.answers) return;
  const { host, port, in: text } = reference;
  const offset = text.offset + reference.start + host.length + 1;
  const part = { offset, length: String(port).length };
  const isPlain = served.by !== 'publishing' && losesTls(reference.scheme, served.inside);
  const fixes = isPlain ? [] : changePartTo(text.layer ?? view, text.path, part, String(served.inside));
  const message =
    served.by === 'publishing'
      ? say(
          '{1} is the published port of "{0}", for clients outside the stack. Other services must use the container port {2}.',
          host,
          port,
          served.inside,
        )
      : served.by === 'image'
        ? say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', host, port, served.inside)
        : say(
            '"{0}" doesn’t listen on {1}. According to its settings in this file, the right port is {2}.',
            host,
            port,
            served.inside,
          );
  const level = usualPorts(service) ? 'harm' : 'warning';
  report.add(text.layer ?? view, text.path, level, message, { part, host, fixes, server: target.service });
}

function checkPortLabel(report: Report, { name, service, labels, port }: ProxiedService): void {
  if (!port) return;

  // Omits the labels, so that the port label doesn't count as proof that the service listens on that port.
  const { labels: _, deploy: __, ...rest } = service;
  const served = /^\d+$/.test(port.value) ? isServed(rest, Number(port.value)) : { answers: true as const };
  if (served.answers) return;
  const message =
    served.by === 'exposing'
      ? say(
          '"{0}" doesn’t listen on {1}. According to its settings in this file, the right port is {2}.',
          name,
          port.value,
          served.inside,
        )
      : say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', name, port.value, served.inside);
  const part = { offset: valueOffsetOf(port), length: port.value.length };
  const scheme = service.deploy?.labels?.[port.key.split('.').with(-1, 'scheme').join('.')];
  const isPlain = served.by !== 'publishing' && losesTls(scheme, served.inside);
  const fixes = isPlain ? [] : changePartTo(port.view, port.path, part, String(served.inside));
  const isAdvice = !usualPorts(service) || !usesOwnPort(labels);
  report.add(port.view, port.path, isAdvice ? 'warning' : 'harm', message, { part, fixes });
}

/** A router that leads to a service of another provider, such as `api@internal`, needs a port label with any number. */
const usesOwnPort = (labels: ProxiedService['labels']): boolean =>
  !labels.some(({ key, value }) => key.toLowerCase().endsWith('.service') && value.includes('@'));

function testPort({ holder, port }: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  const task = holder.kind === 'near' && holder.tasks[0];
  const server = task && holder.servers.find(({ ID }) => ID === task.ServiceID);
  if (!server) return 'ruled-out';

  const step = listListeners(task, swarm);
  if (port === undefined || holder.servers.length > 1) return step;

  const sockets = judgeSockets(server, port, swarm);
  if (sockets) return sockets.state === 'closed' ? sockets : 'ruled-out';

  const settings = toPortSettings(server);
  const served = isServed(settings, port);
  const known = usualPorts(settings);
  if (served.answers) return { ...step, odds: known?.includes(port) ? 'unlikely' : undefined };
  if (!known) return { ...step, odds: 'likely' };

  const { Name } = server.Spec;
  return {
    confirmed: say('{0} refuses connections on port {1}. It listens on {2}.', Name, port, served.inside),
    fix: say('Use port {0}, or let {1} listen on {2}.', served.inside, Name, port),
  };
}
