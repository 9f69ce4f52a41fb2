// Tries single connections on a copy, with the code behind `lab trace`.
import type { LabHttpResponse, Service, Trouble } from '../../api';
import { isAddress } from '../../daemon';
import { isStarting } from '../../daemon/containers/unknown-work';
import type { Backend, LabelRoute } from '../../daemon/guest';
import { describeTrouble } from '../../diagnosis/causes';
import { shortList } from '../../diagnosis/finding';
import { attachmentsOf, stackOf } from '../../diagnosis/observation';
import { replicasOf } from '../../diagnosis/slots';
import { traceConnection } from '../../engine/lab/http';
import { groupBy } from '../../formats/collections';
import { hiddenValue, shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { hostAddresses } from '../../unix';
import { bareName } from '../checks/discovery/names';
import type { Declared } from './collect';
import { hasStackPrefix } from './collect';
import type { Outcome } from './connection';
import { notChecked } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import type { SwarmNames } from './names';
import { hasUnknownSetup, portsInsteadOf, surelyListens, unknownPaths } from './ports';

const works: Outcome = { result: 'works' };
const fails = (code: string, cause: Message, fix: Message): Outcome => ({ result: 'fails', code, cause, fix });
const failsBy = (trouble: Trouble): Outcome => ({ result: 'fails', code: trouble.kind, ...describeTrouble(trouble) });
const idle = (service: string): Outcome => notChecked(say('{0} has no running task.', service));
const unknownSetup = (service: string): Outcome =>
  notChecked(say("The copy doesn't know the settings of {0}.", service));

const rankOf = ({ result, isPartial }: Outcome): number =>
  result === 'fails' ? 3 : result === 'not checked' ? 2 : Number(isPartial === true);
const worstOf = (outcomes: readonly Outcome[]): Outcome =>
  outcomes.reduce((worst, outcome) => (rankOf(outcome) > rankOf(worst) ? outcome : worst), works);

/** An address from a range for documentation. It stands for a host outside the swarm. */
const outsideAddress = '203.0.113.1';

/** The troubles of a working connection, which explain no failure. */
const harmless = new Set(['hidden-client', 'kept-connection', 'idle-timeout', 'ambiguous-name']);

/** Opens a proxy's imitation, which otherwise starts with its first request. */
export function proxyIn({ engine, container }: RunningTask) {
  if (!/^(?:nginx|haproxy|caddy|traefik)/.test(container.definition.behaviour.site ?? '')) return undefined;
  if (!container.site) traceConnection(engine, container, '127.0.0.1', 0);
  return container.site;
}

export class ConnectionTrial {
  #routers: readonly Router[] | undefined;
  #servedNames: string | undefined;

  /** `earlier` holds the names from before a change. */
  constructor(
    private readonly copy: CopyView,
    private readonly earlier?: SwarmNames,
  ) {}

  /** Tries a connection. An upstream comes with its `backend`. */
  try(connection: Declared, backend?: Backend): Outcome {
    const { kind, service, host, port } = connection;
    const [task] = this.copy.tasksOf(service);
    if (!task) return idle(service);
    if (kind === 'port') return this.#port(connection, task);
    if (kind === 'route') return this.#route(connection);
    const outcome = backend ? this.#backend(task, backend) : this.#name(task, host, port);
    const isGuess = connection.isDoubtful && outcome.result === 'fails';
    const doubt = isGuess && notChecked(say('{0} may not connect to {1} at all.', service, host));
    return { ...(doubt || outcome), leadsTo: outcome.leadsTo, question: { from: service, name: host, port } };
  }

  #port({ service, port, targetPort, isUdp }: Declared, task: RunningTask): Outcome {
    if (isUdp) return notChecked(say('Only TCP ports are tried.'));
    const published = port ?? task.container.ports?.find(({ target }) => target === targetPort)?.published;
    if (published === undefined || targetPort === undefined) return unknownSetup(service);
    const response = traceConnection(task.engine, undefined, task.engine.address, published);
    const question = { from: service, name: service, port: targetPort };
    return { ...this.#judge(response, task, targetPort), leadsTo: [service], question };
  }

  /** Asks each Traefik for a route. One that serves it is enough. */
  #route({ service, declaredAt }: Declared): Outcome {
    this.#routers ??= [...groupBy(this.copy.running, (task) => task.service).values()].flatMap(([task]) => {
      const isKnown = task!.container.definition.behaviour.site === 'traefik' && !hasUnknownSetup(task!.container);
      const lookUp = isKnown && proxyIn(task!)?.labelRoutes?.();
      return lookUp ? [{ task: task!, lookUp }] : [];
    });
    const own = this.copy.service(service)!;
    const networks = new Set(attachmentsOf(own).map(({ Target }) => Target));
    const isNear = (other: Service) => attachmentsOf(other).some(({ Target }) => networks.has(Target));
    const outcomes = this.#routers.flatMap(({ task, lookUp }) => {
      const route = lookUp(service, declaredAt);
      if (!route) return [];
      const outcome = this.#labelRoute(task, service, route);
      const proxy = this.copy.service(task.service)!;
      // A proxy of another stack on other networks may just not be the one that the labels mean.
      const isMeant = isNear(proxy) || stackOf(proxy) === stackOf(own) || !this.#hasOtherProxy(own, isNear);
      return outcome.result === 'fails' && !isMeant ? [] : [outcome];
    });
    const [best] = outcomes.sort((a, b) => rankOf(a) - rankOf(b));
    const none = notChecked(say('No Traefik with known settings takes this route in the copy.'));
    return { ...(best ?? none), leadsTo: [service] };
  }

  /** Returns true if a service or container on a service's networks may be a Traefik that the copy can't ask. */
  #hasOtherProxy(service: Service, isNear: (other: Service) => boolean): boolean {
    const isOpen = attachmentsOf(service).some(({ Target = '' }) => this.#network(Target)?.Spec.Attachable);
    const isTraefik = ({ Spec }: Service) => /traefik(?!\/whoami)/.test(Spec.TaskTemplate.ContainerSpec?.Image ?? '');
    return isOpen || this.copy.names.services.some((other) => isTraefik(other) && isNear(other));
  }

  #labelRoute(proxy: RunningTask, service: string, route: LabelRoute): Outcome {
    if ('ignored' in route)
      return route.ignored === 'not enabled'
        ? fails(
            'proxy-error',
            say("{0} ignores {1}, because it isn't enabled.", proxy.service, service),
            say('Add the label traefik.enable=true below "deploy".'),
          )
        : fails(
            'proxy-error',
            say("{0} doesn't read the labels of the swarm's services.", proxy.service),
            say("Turn on its provider for swarms, and give it a manager's socket."),
          );
    if ('error' in route) {
      const { error } = route;
      // The missing part may come from a file, a container or a plugin that the copy lacks.
      const provider = /"[^"]*@(\w+)" does not exist/.exec(error)?.[1];
      const isFileKnown = provider === 'file' && unknownPaths(proxy.container).length === 0;
      const hasContainers = proxy.container.argv.some((word) => /^--providers\.docker(?!\.swarmmode)/i.test(word));
      const isOwn = provider === 'swarm' || (provider === 'docker' && !hasContainers);
      if ((provider && !isFileKnown && !isOwn) || error.includes(hiddenValue) || /^open |BasicUser/.test(error))
        return unknownSetup(proxy.service);
      const lacksPort = error.endsWith('port is missing');
      return fails(
        lacksPort ? 'missing-port-label' : 'proxy-error',
        say('{0} drops the route: {1}.', proxy.service, shownText(error)),
        lacksPort
          ? say('Add the label traefik.http.services.NAME.loadbalancer.server.port, even if no request uses it.')
          : say('Correct the labels of {0}, or the settings of {1}.', service, proxy.service),
      );
    }
    // All tasks of a service have the same settings, so a few stand for the others.
    const backends = route.backends.filter(({ host }) => this.copy.ownerOf(host) !== proxy.service).slice(0, 3);
    const outcome = worstOf(backends.map((backend) => this.#backend(proxy, backend)));
    const question = { from: proxy.service, name: `tasks.${service}`, port: backends[0]?.port };
    return outcome.code === 'wrong-network' || backends.length === 0 ? outcome : { ...outcome, question };
  }

  /** Tries the hop from a proxy to a server behind it. */
  #backend(proxy: RunningTask, { host, port, kept, trouble, error }: Backend): Outcome {
    if (hasUnknownSetup(proxy.container)) return unknownSetup(proxy.service);
    if (trouble) return failsBy(trouble);
    if (error !== undefined) {
      const cause = say('{0} drops the route: {1}.', proxy.service, error);
      return fails('proxy-error', cause, say('Add "resolver 127.0.0.11;" to its configuration.'));
    }
    const outcome = this.#name(proxy, host, port);
    if (!kept || outcome.result === 'fails' || !outcome.leadsTo?.length) return outcome;
    const present = hostAddresses(proxy.container.serverProcess()!, host);
    const address = kept.addresses.find((old) => !present.includes(old));
    if (address === undefined || present.length === 0) return outcome;
    const stale = { kind: 'cached-address', proxy: proxy.service, name: host, address, setting: kept.setting } as const;
    return { ...failsBy(stale), leadsTo: outcome.leadsTo };
  }

  #name(task: RunningTask, host: string, port: number | undefined): Outcome {
    const { copy } = this;
    const client = copy.service(task.service)!;
    const addresses = isAddress(host) ? [host] : hostAddresses(task.container.serverProcess()!, host);
    const reached = groupBy(addresses, (address) => copy.ownerOf(address));
    reached.delete(undefined);
    if (reached.size === 0) return this.#withoutOwner(task, client, host, addresses.length > 0);
    const leadsTo = ([...reached.keys()] as string[]).sort();
    const shared = leadsTo.length > 1 || !isAddress(host) ? this.#sharedName(client, host, leadsTo) : undefined;
    if (shared?.result === 'fails') return { ...shared, leadsTo };
    const outcomes = leadsTo.map((service) => {
      const [target] = copy.tasksOf(service);
      if (!target) return this.#stopped(service);
      const asked = port === undefined || hasUnknownSetup(target.container) ? 0 : port;
      const response = traceConnection(task.engine, task.container, reached.get(service)![0]!, asked);
      return port === undefined && response.outcome === 'refused' && !response.isOfBalancer
        ? { ...works, isPartial: true }
        : this.#judge(response, target, asked);
    });
    return { ...shared, ...worstOf(outcomes), leadsTo };
  }

  /** Judges a name that leads to several services, or to one that has given it up. */
  #sharedName(client: Service, host: string, leadsTo: readonly string[]): Outcome | undefined {
    const owners = this.copy.names.near(client, host);
    const former = leadsTo.find((name) => !owners.some(({ Spec }) => Spec.Name === name));
    const hadName = ({ TaskTemplate }: Service['Spec']) =>
      TaskTemplate.Networks?.some(({ Aliases }) => Aliases?.some((alias) => alias.toLowerCase() === bareName(host)));
    const previous = former && this.copy.service(former)?.PreviousSpec;
    if (previous && hadName(previous))
      return fails(
        'stale-alias',
        say(
          '{0} leads to {1}. The engine keeps the alias for {2}, which no longer has it.',
          host,
          leadsTo.join(', '),
          former,
        ),
        say('Remove {0} and create it again, or use another name.', former),
      );
    if (leadsTo.length < 2) return undefined;
    const services = leadsTo.map((name) => this.copy.service(name)!);
    const { Target = '' } =
      attachmentsOf(client).find((own) => attachmentsOf(services[0]!).some(({ Target }) => Target === own.Target)) ??
      {};
    const network = this.#network(Target)?.Spec.Name ?? '';
    const shared = failsBy({ kind: 'ambiguous-name', name: bareName(host), network, services: leadsTo });
    // Stacks share a short name by accident. An alias that several services got on purpose spreads the requests.
    const isAccident =
      new Set(services.map(stackOf)).size > 1 && leadsTo.some((name) => name.endsWith(`_${bareName(host)}`));
    return isAccident ? shared : { ...works, cause: shared.cause };
  }

  /** Judges a name that leads to no service. */
  #withoutOwner(task: RunningTask, client: Service, host: string, isResolved: boolean): Outcome {
    const { names } = this.copy;
    const attached = attachmentsOf(client).map(({ Target = '' }) => this.#network(Target));
    const { DNSConfig, Hosts } = client.Spec.TaskTemplate.ContainerSpec ?? {};
    const hasOwnDns = Boolean(DNSConfig?.Search?.length || DNSConfig?.Nameservers?.length);
    const isOnOverlays = attached.every((network) => (network?.DriverState?.Name ?? 'overlay') === 'overlay');
    const isListed = Hosts?.some((line) =>
      line
        .toLowerCase()
        .split(/[\s:]+/)
        .includes(host.toLowerCase()),
    );
    const before = this.earlier?.near(client, host) ?? [];
    const isPublic = isAddress(host) || (/\.[a-z\d-]+\.?$/i.test(bareName(host)) && before.length === 0);
    const near = names.near(client, host);
    const unknown = {
      ...notChecked(say('No service has the name {0}. A container or a host outside the swarm may have it.', host)),
      code: 'unknown-name',
    };
    if (!isOnOverlays) return unknown;
    if (isListed || (isPublic && near.length === 0)) return this.#wayOut(task, client, host);
    const owners = names.meant(client, host).filter((owner) => owner !== client);
    const leadsTo = owners.map(({ Spec }) => Spec.Name);
    if (near.length > 0) return { ...this.#unresolved(task, host, near), leadsTo };
    if (hasOwnDns || (isResolved && before.length === 0)) return { ...unknown, leadsTo };
    if (owners.length > 0) {
      const networks = attachmentsOf(owners[0]!).flatMap(({ Target = '' }) => this.#network(Target)?.Spec.Name ?? []);
      const cause = say("{0} doesn't resolve, because {1} and {2} share no network.", host, task.service, leadsTo[0]!);
      const fix = say('Put both on one network. {0} is on {1}.', leadsTo[0]!, shortList(networks));
      return { ...fails('no-shared-network', cause, fix), leadsTo };
    }
    const former = this.earlier?.meant(client, host).map(({ Spec }) => Spec.Name) ?? [];
    if (former.length === 0 && !/^tasks\./i.test(host) && !hasStackPrefix(client, host)) return unknown;
    const cause = say('No service on the networks of {0} has the name {1}.', task.service, host);
    return {
      ...fails('unknown-name', cause, say('Correct the name, or give it to a service as an alias.')),
      leadsTo: former,
    };
  }

  /** Explains a name that doesn't resolve although a service on the client's networks has it. */
  #unresolved({ engine, container }: RunningTask, host: string, owners: readonly Service[]): Outcome {
    const running = owners.find(({ Spec }) => this.copy.tasksOf(Spec.Name).length > 0);
    if (!running) return this.#stopped(owners[0]!.Spec.Name);
    const [trouble] = traceConnection(engine, container, host, 0).troubles ?? [];
    if (trouble) return failsBy(trouble);
    const { Name } = running.Spec;
    if (!running.PreviousSpec) return unknownSetup(Name);
    return fails(
      'stale-alias',
      say("{0} doesn't resolve, because the engine keeps the aliases that {1} had before its update.", host, Name),
      say('Remove {0} and create it again, or use another name.', Name),
    );
  }

  /** A service without tasks is a sure failure only if it wants none. Otherwise its own trouble is the news. */
  #stopped(service: string): Outcome {
    const { cause } = idle(service);
    const isMeant = replicasOf(this.copy.service(service)!) === 0;
    return isMeant
      ? fails('no-task', cause!, say('Give {0} a replica.', service))
      : { ...idle(service), code: 'no-task' };
  }

  #wayOut(task: RunningTask, client: Service, host: string): Outcome {
    const { cause } = traceConnection(task.engine, task.container, outsideAddress, 0);
    if (cause !== 'unrouted') return { ...works, isPartial: true };
    // A service's own public address is meant for browsers, and a web proxy may be its way out.
    this.#servedNames ??= JSON.stringify(this.copy.names.services.map(({ Spec }) => Spec.Labels)).toLowerCase();
    const hasProxy = client.Spec.TaskTemplate.ContainerSpec?.Env?.some((pair) => /^(?:https?|all)_proxy=./i.test(pair));
    if (hasProxy || isAddress(host) || this.#servedNames.includes(`\`${host.toLowerCase()}\``))
      return notChecked(say('{0} may not connect to {1} at all.', task.service, host));
    return fails(
      'no-way-out',
      say('{0} is outside the swarm, and {1} has no way out: all its networks are internal.', host, task.service),
      say("Add a network that isn't internal to {0}.", task.service),
    );
  }

  /** Judges the trace of a connection to a task's port. Port 0 tests only the path. */
  #judge(response: LabHttpResponse, { service, container }: RunningTask, port: number): Outcome {
    const { outcome, isOfBalancer, troubles = [] } = response;
    const hasArrived = outcome === 'answer' || (outcome === 'refused' && !isOfBalancer);
    if (!hasArrived) {
      const trouble = troubles.find(({ kind }) => !harmless.has(kind));
      return trouble ? failsBy(trouble) : notChecked(say('The copy gives no answer, and knows no cause.'));
    }
    if (port === 0 || hasUnknownSetup(container)) return { ...works, isPartial: true };
    if (outcome === 'answer') return surelyListens(container, port) ? works : { ...works, isPartial: true };
    const others = isStarting(container, this.copy.trial.clock * 1_000) ? [] : portsInsteadOf(container, port);
    if (others.length === 0)
      return notChecked(say("The copy doesn't know whether {0} listens on port {1}.", service, port));
    return fails(
      'port-not-served',
      say('{0} refuses connections on port {1}. It listens on {2}.', service, port, shortList(others.map(String))),
      say('Use port {0}, or let {1} listen on {2}.', others[0]!, service, port),
    );
  }

  #network(id: string) {
    return this.copy.trial.swarm.store.get('network', id);
  }
}

interface Router {
  readonly task: RunningTask;
  readonly lookUp: (service: string, label: string) => LabelRoute | undefined;
}
