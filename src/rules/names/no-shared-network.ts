import type { Service } from '../../api';
import { isOnHostNetwork, listNetworks } from '../../observation/settings';
import { shortList } from '../../observation/swarm-problem';
import { say } from '../../stack/checks/file-problem';
import { joinFixes, proxyJoinFixes } from '../../stack/checks/join-network';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';
import { listProxiedServices } from '../routes/proxied-services';
import { wrongNetwork } from '../routes/wrong-network';
import { levelAtHost, reportAtHost } from './host-problems';
import type { Lookup } from './lookups';
import { listLookups } from './lookups';

export const unresolvedName: UsualSymptom = {
  title: 'A name doesn’t resolve',
  text: /ENOTFOUND|EAI_AGAIN|NXDOMAIN|getaddrinfo|no such host|server misbehaving|bad address|UnknownHost|unknown (?:\w+ )?(?:server )?host|host not found|could not (?:be resolved|resolve|translate host name)|(?:failed|unable) to resolve|name or service not known|name does not resolve|failure in name resolution|no address associated with hostname|nodename nor servname|name has no usable address|nslookup: can't resolve|server can't find|lookup \S+ on 127\.0\.0\.11:53/i,
  manual: 'network-troubles.md#follow-a-request',
};

/** Capture the name that didn't resolve, in the words of the usual languages and tools. */
const nameInError = [
  /(?:ENOTFOUND|EAI_AGAIN|UnknownHostException:|resolve host:|getaddrinfo for|server can't find|\blookup) ([\w.-]+)/,
  /(?:translate host name|bad address|server host|to resolve|can't resolve) ["'\\]+([\w.-]+)/i,
  /connecting to ([\w.-]+):\d+\. (?:Name or service|Name does not|Temporary failure)/,
  /(?<![\w.-])([\w.-]+) could not be resolved/,
  /\b(?:ping|ssh|telnet|traceroute): ([\w.-]+): (?:Name or service not known|Name does not resolve|Temporary failure in name)/,
  /host not found in (?:upstream )?"([\w.-]+)/,
  /could not resolve address '([\w.-]+)/,
];

export const findUnresolvedName = (line: string): string | undefined =>
  nameInError
    .map((pattern) => pattern.exec(line)?.[1])
    .find(Boolean)
    ?.toLowerCase()
    .replace(/\.$/, '');

export const noSharedNetwork: Cause = {
  code: 'no-shared-network',
  provenBy: 'files',
  test: testNetworks,
  level: 'harm',
  connectionResult: 'fails',
  leadsTo: wrongNetwork,
  mayExplainFailure: true,
  inFiles: checkSharedNetworks,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'Two services share no network',
    what: 'The service looks for another service that is on none of its networks. The connection fails with "no such host".',
    rule: 'Names belong to networks: only services on the same network find each other. A service without `networks` is on the default network of the stack. A service with `networks` is only on the networks that it lists. The network of published ports, `ingress`, has no DNS names.',
    details: [
      'In a variable such as `DB=db`, the value may not be a host name at all, so Swarmscope reports that connection as "not checked".',
    ],
    fix: 'Add both services to the same network.',
    example: 'services:\n  app:\n    networks: [front, back]\n  db:\n    networks: [back]',
  },
};

function checkSharedNetworks(facts: FileFacts, report: Report): void {
  for (const lookup of listLookups(facts, 'unreachable')) reportUnreachable(facts, report, lookup);
  checkProxies(facts, report);
}

function reportUnreachable(
  { view, names }: FileFacts,
  report: Report,
  { client, reference, owners, isDoubtful }: Lookup<'unreachable'>,
): void {
  const service = view.config.services[client]!;
  const target = owners[0]!;
  const theirs = [...new Set(owners.map(({ network }) => network))];
  const networks = view.networksOf(service);
  // A variable may name a network of the other side.
  if (hasUnknownPart([theirs, networks])) return;

  const level = levelAtHost(reference, isDoubtful || reference.certainty !== 'sure' || writesFile(service));
  const related = [{ path: ['services', target.service], message: say('"{0}" is defined here', target.service) }];
  const fixes = joinFixes(names, client, reference.host, level === 'harm');

  const values = [reference.host, client, theirs.join(', '), networks.join(', ')];
  const bothPublish = service.ports?.length && view.config.services[target.service]?.ports?.length;
  const message = isDoubtful
    ? say(
        'This stack’s service "{0}" doesn’t resolve from "{1}", because they share no network. "{0}" is on {2}, "{1}" on {3}.',
        ...values,
      )
    : bothPublish
      ? say(
          '"{0}" doesn’t resolve from "{1}", because they share only the ingress network, which has no DNS names. "{0}" is on {2}, "{1}" on {3}.',
          ...values,
        )
      : say(
          '"{0}" doesn’t resolve from "{1}", because they share no network. "{0}" is on {2}, "{1}" on {3}.',
          ...values,
        );
  reportAtHost(view, report, reference, level, message, { fixes, related });
}

const fileWriting = /(?<![2&=-])>\s*(?!\/dev\/)["']?[\w./$]|\btee\s|\b(?:sed|yq)\s+-i/;

/** A command that writes a file may only store the host name, and never connect. */
const writesFile = ({ entrypoint = [], command = [] }: ComposeService): boolean =>
  fileWriting.test([...entrypoint, ...command].join(' '));

function checkProxies({ view, names }: FileFacts, report: Report): void {
  for (const { name, service, proxy, proxyNetworks } of listProxiedServices(view)) {
    const networks = view.networksOf(service);
    if (networks.some((network) => proxyNetworks.includes(network)) || hasUnknownPart([networks, proxyNetworks]))
      continue;

    const message = say('"{0}" can’t reach "{1}", because they share no network.', proxy, name);
    const list = ['services', name, 'networks'];
    const path = view.has(list) ? list : ['services', name];
    report.add(view, path, 'harm', message, { key: true, fixes: proxyJoinFixes(names, proxy, name) });
  }
}

/** One end of a connection, with the names of its networks. */
export interface NetworkMember {
  readonly name: string;
  readonly networks: readonly string[];
}

/** A container on the host's network can't join another one, so it needs other advice. */
export function describeNoSharedNetwork(host: string, client: NetworkMember, server: NetworkMember) {
  if (server.networks.includes('host'))
    return {
      cause: say('{0} is on the host’s network, so it has no name in the DNS.', server.name),
      fix: say('Connect to the address of a node that runs {0}, or take {0} off the host’s network.', server.name),
    };
  if (client.networks.includes('host'))
    return {
      cause: say(
        '{0} is on the host’s network, so it asks its node’s DNS server, which knows no services.',
        client.name,
      ),
      fix: say(
        'Publish a port of {0} and connect to a node’s address, or take {1} off the host’s network.',
        server.name,
        client.name,
      ),
    };

  return {
    cause: say("{0} doesn't resolve, because {1} and {2} share no network.", host, client.name, server.name),
    fix:
      server.networks.length > 0
        ? say('Put both services on the same network. {0} is on {1}.', server.name, shortList(server.networks))
        : say('Put both services on the same network.'),
  };
}

export const toNetworkMember = (service: Service, swarm: ExaminedSwarm): NetworkMember => ({
  name: service.Spec.Name,
  networks: isOnHostNetwork(service, swarm) ? ['host'] : listNetworks(service, swarm).map(({ Name }) => Name),
});

function testNetworks({ holder, client, answer, target }: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  // A name that has resolved belongs to someone else.
  if (holder.kind !== 'far' || (answer !== 'unresolved' && !holder.network)) return 'ruled-out';

  const ours = toNetworkMember(client, swarm);
  const theirs = toNetworkMember(holder.server, swarm);
  if (ours.networks.some((name) => name !== 'host' && theirs.networks.includes(name))) return 'ruled-out';

  const { cause, fix } = describeNoSharedNetwork(target, ours, theirs);
  const ofAddress = say('{0} calls {1}, an address of {2}, but they share no network.', ours.name, target, theirs.name);
  return { confirmed: holder.network ? ofAddress : cause, fix };
}
