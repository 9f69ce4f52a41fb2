import { memoize } from 'es-toolkit/function';
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { editFix, joinSentences } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { isJob, stackOf } from '../../observation/observation';
import { nameOwners } from '../../observation/peers';
import { replicasOf } from '../../observation/slots';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutNetwork } from '../../observation/swarm-problem';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { runningTextsOn, stackTextsOn, usesName } from '../../stack/checks/discovery/name-users';
import type { Neighbours } from '../../stack/checks/discovery/neighbours';
import { ownServices } from '../../stack/checks/discovery/neighbours';
import type { Message } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause, TroubleOf } from '../cause';
import type { Details, Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm, ReportScope, Sign } from '../in-swarm';

export const ambiguousName: Cause = {
  code: 'ambiguous-name',
  level: 'harm',
  provenBy: 'docker',
  whileRunning: 'settled',
  inFiles: checkSharedNames,
  isSlowInFiles: true,
  page: {
    title: 'Two services on one network have the same name',
    what: 'When two services share a name, each request reaches one of them at random. This happens when several stacks share a network and each has a `db` or an `app` on it.',
    rule: 'Each service has its short name on all of its networks, including networks of other stacks. The full name, `STACK_SERVICE`, is unique.',
    details: [
      'Two services can also share an alias. `doctor` gives only a note as long as no service on that network connects to the name.',
    ],
    sample: 'Several services have the name db on the network edge: blog_db, shop_db. A client may reach any of them.',
    fix: 'Use the service’s full name, or take services off the shared network if other stacks don’t need them. If a server refuses underscores in host names, as Tomcat and Django do, give its service a unique alias instead.',
    example: 'networks:\n  shared:\n    aliases: [shop-api]',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ name, network, services }: TroubleOf<'ambiguous-name'>) =>
      say(
        'Several services have the name {0} on the network {1}: {2}. A client may reach any of them.',
        name,
        network,
        services.join(', '),
      ),
    fix: ({ name, services }: TroubleOf<'ambiguous-name'>) =>
      say(
        'Use a full name such as {0}, or rename one of the services. If the target service refuses underscores in host names, as Tomcat and Django do, give that service a unique alias instead.',
        services.find((service) => service !== name) ?? name,
      ),
  },
  layer: 'names',
  inSwarm: (swarm) => findSharedNames(swarm, ambiguousName.onTrace!),
  reconsider: asNoteIfUnused,
};

interface SharedName extends Details {
  readonly host: string;
  readonly path: readonly string[];
  readonly message: Message;
}

/**
 * Reports names that two services have on the same network, which resolve to both (DISC-57). It is only a note while
 * no service on that network uses the name.
 */
function* checkSharedNames(facts: FileFacts, report: Report): Generator<void> {
  const { view, neighbours } = facts;
  for (const [name, service] of view.services) {
    for (const network of view.networksOf(service)) {
      const aliases = service.networks?.[network]?.aliases ?? [];
      const inside = aliases.flatMap((alias) => sharedInStack(view, name, network, alias));
      const outside = sharedWithNeighbours(facts, name, network, aliases);

      const used = new Set<string>();
      for (const host of new Set([...inside, ...outside].map((shared) => shared.host)))
        if (yield* isUsedOn(view, network, host, neighbours)) used.add(host);

      const isUsed = ({ host }: SharedName) => used.has(host);
      const add = (shared: SharedName) =>
        report.add(view, shared.path, isUsed(shared) ? 'harm' : 'note', shared.message, shared);

      for (const shared of inside) add(shared);
      const worst = outside.find(isUsed) ?? outside[0];
      if (worst) add(worst);
    }
  }
}

function sharedInStack(view: StackView, name: string, network: string, alias: string): SharedName[] {
  const other = view.services.find(([key, service]) => {
    return key !== name && key.toLowerCase() === alias.toLowerCase() && view.networksOf(service).includes(network);
  });
  if (!other) return [];

  const message = say(
    'Another service on the network "{1}" also has the name "{0}". Requests for that name may reach either service.',
    alias,
    network,
  );
  const related = [{ path: ['services', other[0]], message: say('"{0}" is defined here', other[0]) }];
  return [{ host: alias, path: ['services', name, 'networks', network, 'aliases'], message, related }];
}

function sharedWithNeighbours(
  { view, neighbours }: FileFacts,
  name: string,
  network: string,
  aliases: readonly string[],
): SharedName[] {
  const declared = view.config.networks[network];
  const real = view.networkName(network);
  if (real === undefined || (!declared?.external && !declared?.name)) return [];

  // Each stack may be deployed with another value.
  if (hasUnknownPart(real)) return [];

  return [name, ...aliases].flatMap((dnsName) => {
    const host = dnsName.toLowerCase();
    const other = neighbours.findNamed(real, view, host);
    if (!other || hasUnknownPart(host)) return [];

    const message = say(
      'On the network "{0}", a service of "{2}" also has the name "{1}". Requests for "{1}" may reach either service.',
      real,
      host,
      other.from,
    );
    return [{ host, path: ['services', name], message, key: true }];
  });
}

/** Each of a stack's networks has its texts read once, as many names may be looked for in them. */
const textsOn = memoizeByObject((view: StackView) =>
  memoize((network: string) => stackTextsOn(view, network, view.sources?.contents ?? new Map())),
);

const stackUses = (view: StackView, network: string, host: string): boolean =>
  usesName(textsOn(view)(network), host, view.networkName(network) ?? network);

/** The stacks that use a name on a network. Many stacks on a proxy's network ask the same question. */
const usersInFiles = memoizeByObject((_: Neighbours) => new Map<string, readonly StackView[]>());

function* findStacksUsing(
  neighbours: Neighbours,
  network: string,
  host: string,
): Generator<void, readonly StackView[]> {
  const question = `${network} ${host}`;
  const known = usersInFiles(neighbours).get(question);
  if (known) return known;

  const users: StackView[] = [];
  for (const stack of neighbours.stacks) {
    const key = ['default', ...Object.keys(stack.config.networks)].find((key) => stack.networkName(key) === network);
    if (key !== undefined && stackUses(stack, key, host)) users.push(stack);
    yield;
  }
  usersInFiles(neighbours).set(question, users);
  return users;
}

function* isUsedOn(view: StackView, network: string, host: string, neighbours: Neighbours): Generator<void, boolean> {
  if (stackUses(view, network, host)) return true;

  const real = view.networkName(network);
  if (real === undefined) return false;

  const stacks = yield* findStacksUsing(neighbours, real, host);
  if (stacks.some((other) => neighbours.stacksBeside(view).includes(other))) return true;

  // The file replaces the stack's own running services.
  const { cluster } = neighbours;
  const users = cluster ? runningUsers(cluster, real, host) : [];
  if (users.length === 0) return false;

  const own = ownServices(view, cluster);
  return users.some((service) => !own.has(service));
}

/** The running services that use a name on a network. The doctor asks the same question for each stack. */
const usersInSwarm = new WeakMap<ClusterView, Map<string, readonly Service[]>>();

function runningUsers(cluster: ClusterView, network: string, host: string): readonly Service[] {
  const known = usersInSwarm.get(cluster) ?? new Map<string, readonly Service[]>();
  const question = `${network} ${host}`;
  const uses = (services: readonly Service[]) =>
    usesName(runningTextsOn({ ...cluster, services }, network), host, network);
  const { services = [] } = cluster;
  const users = known.get(question) ?? (uses(services) ? services.filter((service) => uses([service])) : []);

  usersInSwarm.set(cluster, known.set(question, users));
  return users;
}

/** Finds names that services of different stacks share on a network. Within a stack, a shared alias is intentional. */
function findSharedNames(swarm: Observation, words: NonNullable<Cause['onTrace']>): Sign[] {
  const { networks = [] } = swarm;
  const overlays = new Map(
    networks.filter(({ Driver }) => Driver === 'overlay').map((network) => [network.Id, network]),
  );
  return [...nameOwners(swarm).values()].flatMap((records): Sign[] => {
    const { name, network: id } = records[0]!;
    const network = overlays.get(id);
    const group = records.filter(({ service }) => !isJob(service) && replicasOf(service) > 0);
    if (!network || new Set(group.map(({ service }) => stackOf(service))).size < 2) return [];
    const owners = group.map(({ service }) => service.Spec.Name).sort();
    const trouble = { name, network: network.Name, services: owners } as never;
    return [
      {
        level: 'harm',
        subject: aboutNetwork(network),
        host: name,
        message: words.explain(trouble),
        evidence: [say('Each of these services has the name or alias {0} on the shared network.', name)],
        ...editFix(
          joinSentences(
            words.fix(trouble),
            say(
              'A service that leaves the network loses all its connections on that network, including the one from its proxy.',
            ),
          ),
          'STACK',
        ),
        serviceIDs: group.map(({ service }) => service.ID),
      },
    ];
  });
}

/** Turns an ambiguous name into a note if no service on its network uses it. */
function asNoteIfUnused(problem: SwarmProblem, swarm: ExaminedSwarm, { tried }: ReportScope): SwarmProblem {
  const { code, host, subject } = problem;
  if (host === undefined) return problem;

  const isUsed =
    tried.some((connection) => connection.code === code && connection.host === host) ||
    usesName(runningTextsOn(swarm, subject.name), host, subject.name);
  return isUsed ? problem : { ...problem, level: 'note' };
}
