import type { Service } from '../../api';
import { attachmentsOf } from '../../observation/observation';
import { readSettings } from '../../observation/settings';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { changePartTo } from '../../stack/checks/change-to';
import { usualPorts } from '../../stack/checks/discovery/served-ports';
import { findSharers } from '../../stack/checks/discovery/texts';
import { namesServer } from '../../stack/checks/discovery/wanted-server';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import { settingOf } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';
import { reportAtHost } from './host-problems';
import type { Lookup } from './lookups';
import { listLookups } from './lookups';

const localHost = /(?<![\w.:-])(?:localhost|127\.0\.0\.1|::1)\b/;

export const ownLocalhost: Cause = {
  code: 'own-localhost',
  level: 'harm',
  provenBy: 'files',
  connectionResult: 'fails',
  mayExplainFailure: true,
  inFiles: checkLocalhost,
  suggestedBy: /^(?!.*, upstream: "\w+:\/\/(?!127\.|\[::1))(?:.*[^\w.:-])?(?:localhost|127\.0\.0\.1|::1)\b/,
  test: testLocalhost,
  page: {
    title: 'localhost is the container itself',
    what: 'The service connects to localhost, which is its own container, but the server that it needs doesn’t run in that container.',
    rule: 'Each container has its own `localhost`. To reach another service, use its name.',
    details: [
      'The same holds for a proxy that forwards requests to `localhost`, and for a Traefik whose provider has such an `endpoint`.',
      'An application may have a server of its own, so in files only Traefik’s endpoint is harm.',
    ],
    fix: 'Use the name of the service.',
    example: 'environment:\n  REDIS_URL: redis://redis:6379',
  },
};

/**
 * Warns if `localhost` clearly means another service: the stack's only server of the kind that the port or variable
 * name implies.
 */
function checkLocalhost(facts: FileFacts, report: Report): void {
  for (const lookup of listLookups(facts, 'loopback')) checkOwnHost(facts.view, report, lookup);
  checkEndpoints(facts, report);
}

/** Captures the host of an endpoint in the container itself. */
const ownEndpoint = /^(?:tcp|http):\/\/(localhost|127\.0\.0\.1)(?::|$)/;

function checkEndpoints(facts: FileFacts, report: Report): void {
  const { view, traefiks } = facts;
  for (const { traefik, settings, source } of traefiks) {
    const { name, service, stack } = traefik;
    // A script may start a socket proxy beside Traefik.
    const isAlone = !service.entrypoint && !view.networksOf(service).some((key) => view.networkName(key) === 'host');
    if (stack !== view || source === 'unread' || !isAlone) continue;

    const endpoints = ['swarm', 'docker'].map((provider) => settingOf(settings, `providers.${provider}.endpoint`));
    const [host] = endpoints.flatMap((endpoint) => ownEndpoint.exec(endpoint ?? '')?.[1] ?? []);
    if (!host) continue;

    const message = say(
      '"{0}" looks for Docker at {1}, which is its own container. Remove the endpoint and mount /var/run/docker.sock, or name a socket proxy in it.',
      name,
      host,
    );
    const written = listLookups(facts, 'loopback').find(
      ({ client, reference }) => client === name && endpoints.some((one) => one && reference.in.text.endsWith(one)),
    );
    if (written) reportAtHost(view, report, written.reference, 'harm', message);
    else report.add(view, ['services', name], 'harm', message, { key: true, host });
  }
}

function checkOwnHost(view: StackView, report: Report, { client: name, reference }: Lookup<'loopback'>): void {
  const { in: text, port, start, host } = reference;
  const service = view.config.services[name]!;
  const networks = view.networksOf(service);
  if (text.place !== 'environment' && text.place !== 'command') return;
  // A file that several services share may hold the server's own settings.
  if (findSharers(view, text).length > 0) return;

  const isMeant = (other: ComposeService) => {
    const { software } = serviceFacts(other);
    if (!software.variableWords) return false;
    return port === undefined ? namesServer(text.key, software) : usualPorts(other)?.includes(port);
  };
  const [target, rival] = view.services.filter(([, other]) => isMeant(other));
  if (!target || rival || target[0] === name) return;
  if (!view.networksOf(target[1]).some((network) => networks.includes(network))) return;
  const part = { offset: text.offset + start, length: host.length };
  const fixes = changePartTo(text.layer ?? view, text.path, part, target[0]);
  const message = say(
    '"{0}" points to the container of "{1}" itself. Did you mean the service "{2}"?',
    host,
    name,
    target[0],
  );
  report.add(text.layer ?? view, text.path, 'warning', message, { part, fixes });
}

function testLocalhost(
  { holder, client, clientNetworks, port, isGuess }: LocatedSymptom,
  swarm: ExaminedSwarm,
): Verdict {
  if (holder.kind !== 'loopback' && !isGuess) return 'ruled-out';

  const { Name } = client.Spec;
  const serves = ({ Spec }: Service) =>
    imageFacts(Spec.TaskTemplate.ContainerSpec?.Image).ports?.value.includes(port ?? 0);
  const isNear = (other: Service) =>
    attachmentsOf(other).some(({ Target }) => clientNetworks.some(({ Id }) => Id === Target));
  const [meant, ...others] = (swarm.services ?? []).filter((other) => isNear(other) && serves(other));
  if (meant && others.length === 0 && meant !== client && !isGuess)
    return {
      confirmed: say(
        '{0} connects to localhost, which is its own container. {1} has that port.',
        Name,
        meant.Spec.Name,
      ),
      fix: say('Use the name {0} instead of localhost.', meant.Spec.Name),
    };

  return {
    undecided: say(
      'localhost is the container of {0} itself. Find out whether it expects another service there.',
      Name,
    ),
    odds: !isGuess || localHost.test(readSettings(client, swarm.configs)) ? 'likely' : 'unlikely',
  };
}
