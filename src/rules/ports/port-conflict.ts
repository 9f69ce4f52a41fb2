import type { Service } from '../../api';
import type { Fix } from '../../problems/fix';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { ownServices } from '../../stack/checks/discovery/neighbours';
import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import { portsClash, toComposePort } from '../../stack/compose/port-clash';
import type { ComposePort } from '../../stack/compose/types';
import { removalFix, replacementFix } from '../../stack/fixes/fix';
import { isMap } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { PublishedPort } from './published-ports';
import { publishedPorts } from './published-ports';

export const portConflict: Cause = {
  code: 'port-conflict',
  provenBy: 'docker',
  errorTexts: [/port '\d+' is already in use by service|duplicate published ports provided/i],
  whileRunning: 'settled',
  inFiles: checkPortConflicts,
  clashesWithSwarm: true,
  page: {
    title: 'Another service already publishes this port',
    what: 'The engine refuses the second service that publishes the same port.',
    rule: 'On the routing mesh, only one service can publish a given port and protocol. In host mode, several services can use the same port if their tasks run on different nodes.',
    fix: 'Choose another published port, or leave it out to let the swarm choose one.',
  },
};

const takenPort = /\bport '(\d+)' is already in use by service '(.*?)'/;

/** Reads Docker's refusal of a port that another service has, and words it without that service's ID. */
export function readTakenPort(refusal: string): { readonly number: number; readonly message: Message } | undefined {
  const [, number, service] = takenPort.exec(refusal) ?? [];
  if (number === undefined || service === undefined) return undefined;

  const message = say('{0} already publishes port {1}. Choose another port.', service, number);
  return { number: Number(number), message };
}

const lastPort = 65_535;
/** Matches the published port of an entry in the short form. A range doesn't match. */
const publishedNumber = /(?<=^|:)\d+(?=:\d+(?:\/\w+)?$)/;

/** Returns the fix that publishes the next port which no stack and no running service has. */
export function freePortFixes(port: PublishedPort, stacks: readonly StackView[], cluster?: ClusterView): Fix[] {
  const { view, path, number, service } = port;
  const written = stacks.flatMap(({ services }) => services.flatMap(([, { ports = [] }]) => ports));
  const running = (cluster?.services ?? []).flatMap(listHeldPorts);
  const taken = new Set([...written, ...running].map(({ published }) => published));

  // The usual stand-ins for 80 and 443 are 8080 and 8443.
  let free = number < 1_000 ? number + 8_000 : number + 1;
  while (taken.has(free)) free++;
  if (free > lastPort) return [];

  const title = say('Publish "{0}" on the free port {1}', service, free);
  const entry = valueAt(view.sourceOf(path).raw, path);
  if (isMap(entry)) return [replacementFix(view, [...path, 'published'], title, free)];

  const isSingle = typeof entry === 'string' && publishedNumber.test(entry);
  return isSingle ? [replacementFix(view, path, title, entry.replace(publishedNumber, String(free)))] : [];
}

const listHeldPorts = ({ Spec, Endpoint }: Service): ComposePort[] =>
  [...(Spec.EndpointSpec?.Ports ?? []), ...(Endpoint?.Ports ?? [])].map((held) => toComposePort(held));

function checkPortConflicts(facts: FileFacts, report: Report): void {
  const { view } = facts;
  const taken = new Map<number, PublishedPort[]>();
  for (const port of publishedPorts(view)) {
    const others = taken.get(port.number) ?? [];
    const other = others.find((earlier) => portsClash(asWritten(earlier), asWritten(port), isSame(earlier, port)));
    if (other) reportTwice(port, other, report, facts);
    else reportRunning(port, report, facts);
    taken.set(port.number, [...others, port]);
  }
}

const asWritten = ({ number, protocol, isHost }: PublishedPort): ComposePort => ({
  published: number,
  protocol,
  mode: isHost ? 'host' : 'ingress',
});

const isSame = (port: PublishedPort, other: PublishedPort) => port.service === other.service;

function reportTwice(
  port: PublishedPort,
  other: PublishedPort,
  report: Report,
  { neighbours, cluster }: FileFacts,
): void {
  const { number, protocol, view, path } = port;
  const related = [{ path: other.path, message: say('"{0}" publishes the same port here', other.service) }];
  const message = isSame(port, other)
    ? say('"{0}" publishes port {1}/{2} twice.', port.service, number, protocol)
    : say('Port {0}/{1} is already published by "{2}".', number, protocol, other.service);
  const isRepeat = isSame(port, other) && view.at(path) === view.at(other.path);
  const fixes = isRepeat
    ? [removalFix(view, path, say('Remove the repeated port'))]
    : freePortFixes(port, neighbours.stacks, cluster);
  report.add(view, path, 'failure', message, { related, fixes });
}

function reportRunning(port: PublishedPort, report: Report, { neighbours, cluster }: FileFacts): void {
  const own = ownServices(port.view, cluster);
  const user = cluster?.services?.find(
    (service) => !own.has(service) && listHeldPorts(service).some((held) => portsClash(held, asWritten(port))),
  );
  if (!user) return;
  const message = say(
    'Port {0}/{1} is in use by the running service "{2}".',
    port.number,
    port.protocol,
    user.Spec.Name,
  );
  const fixes = freePortFixes(port, neighbours.stacks, cluster);
  report.add(port.view, port.path, 'failure', message, { isAboutCluster: true, fixes });
}
