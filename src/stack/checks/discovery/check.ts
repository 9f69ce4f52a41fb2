import { shortList } from '../../../observation/finding';
import type { Severity } from '../../../problems/problem';
import type { Details, Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { aliasFixes } from '../../fixes/container-names';
import { changePartTo } from '../change-to';
import type { Fix } from '../diagnostic';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import { joinFixes } from '../join-network';
import type { StackView } from '../stack-view';
import { isEnvFileEntry } from '../stack-view';
import { checkIdle } from './idle';
import { checkLogin } from './logins';
import { checkMembers } from './members';
import type { IgnoredName, NetworkName, StackNames } from './names';
import { bareName } from './names';
import type { Neighbours } from './neighbours';
import { checkOwnHost } from './own-host';
import type { Reference } from './references';
import { referencesIn } from './references';
import { describedImage, isServed } from './served-ports';
import { findSharers, serviceTexts } from './texts';

/** Names that resolve in every container without a service, and the names of Docker's own hosts. */
const ownNames = new Set([
  'localhost',
  '127.0.0.1',
  'ip6-localhost',
  'host.docker.internal',
  'gateway.docker.internal',
  'docker',
]);

/**
 * Checks that each host name a service uses resolves from that service (DISC-35 to DISC-57). `neighbours` lists the
 * other services on shared networks.
 */
export function checkDiscovery(view: StackView, report: Report, names: StackNames, neighbours: Neighbours): void {
  for (const [name, service] of view.services) {
    const check = new ServiceCheck(view, report, names, neighbours, name, service);
    // `traefik storeconfig` only stores its arguments and doesn't connect to them.
    if (service.command?.[0] === 'storeconfig') continue;
    for (const text of serviceTexts(view, name)) {
      if (isEnvFileEntry(text.path) && ignoresAddresses(service)) continue;
      for (const reference of referencesIn(text, names)) check.check(reference);
    }
  }
}

/** An env file is often given to all services, but a database ignores the variables that name other servers. */
function ignoresAddresses(service: ComposeService): boolean {
  const { role } = serviceFacts(service).software;
  return role === 'database' || role === 'cache';
}

class ServiceCheck {
  readonly #networks: readonly string[];
  /** Names from the service's own hosts file. */
  readonly #hosts: ReadonlySet<string>;

  constructor(
    private readonly view: StackView,
    private readonly report: Report,
    private readonly names: StackNames,
    private readonly neighbours: Neighbours,
    private readonly name: string,
    private readonly service: ComposeService,
  ) {
    this.#networks = view.networksOf(service);
    const hosts = (service.extra_hosts ?? []).map((pair) => pair.split(':')[0]!.toLowerCase());
    this.#hosts = new Set([...hosts, ...(service.hostname ? [service.hostname.toLowerCase()] : [])]);
  }

  check(reference: Reference): void {
    const host = bareName(reference.host);
    if (reference.in.place === 'logging') {
      if (this.names.find(reference.host).length > 0) this.#reportLogging(reference);
      return;
    }
    if (ownNames.has(host) || this.#hosts.has(host)) {
      if (host === 'localhost' || host === '127.0.0.1')
        checkOwnHost(this.view, this.report, this.name, reference, this.#networks);
      return;
    }
    const found = this.names.find(reference.host);
    const reachable = found.filter((entry) => this.#networks.includes(entry.network));
    if (reachable.length === 0 && this.#isForOtherService(reference, found)) return;

    if (reachable.length > 0) {
      this.#checkPort(reference, reachable[0]!);
      checkMembers(this.view, this.report, this.name, reference, reachable[0]!);
      checkIdle(this.view, this.report, this.name, reference, reachable[0]!);
      checkLogin(this.view, this.report, this.name, reference, reachable[0]!.service);
    } else if (
      this.#searchNames(reference.host).some((name) =>
        this.names.find(name).some(({ network }) => this.#networks.includes(network)),
      )
    ) {
      this.#checkSearch(reference);
    } else if (this.neighbours.mayResolve(this.view, this.#networks, reference.host)) {
      // The name may belong to a service of another stack on a shared network.
      if (found.length === 0) this.#checkOnSharedNetwork(reference, host);
      else if (!this.neighbours.isKnown(this.view, this.#networks, reference.host))
        this.#reportUnreachable(reference, found, true);
    } else if (found.length > 0) this.#reportUnreachable(reference, found);
    else this.#reportUnknown(reference, host);
  }

  /** Returns true if another service gets the same variable from an env file, and may reach its host. */
  #isForOtherService(reference: Reference, found: readonly NetworkName[]): boolean {
    return findSharers(this.view, reference.in).some((other) => {
      const networks = this.view.networksOf(other).filter((network) => !this.#networks.includes(network));
      const reaches = found.some(({ network }) => networks.includes(network));
      return !ignoresAddresses(other) && (reaches || this.neighbours.mayResolve(this.view, networks, reference.host));
    });
  }

  /** Any container may be on a shared network, but what the project says about a name outweighs that. */
  #checkOnSharedNetwork(reference: Reference, host: string): void {
    if (reference.certainty !== 'sure' || this.neighbours.isKnown(this.view, this.#networks, reference.host)) return;

    const service = this.neighbours.findByContainerName(this.view, this.#networks, host);
    const dead = this.names.findIgnored(host) ?? (service && ({ service, by: 'container_name' } as const));
    if (dead) this.#reportIgnored(reference, host, dead, 'warning');
    else if (!this.#checkSpelling(reference, host, 'warning')) this.#checkOtherNetworks(reference, host, true);
  }

  /** Reports a name that exists on another network, and returns true if so. A short name may exist in many places. */
  #checkOtherNetworks(reference: Reference, host: string, needsFullName: boolean): boolean {
    const owners = this.neighbours
      .findElsewhere(this.view, host)
      .filter(({ service }) => !needsFullName || service.toLowerCase() === host);
    if (owners.length === 0) return false;

    const message = say(
      'No service on the networks of "{0}" has the name "{1}". That name exists on {2}.',
      this.name,
      host,
      shortList(new Set(owners.map(({ network }) => network))),
    );
    this.#add(reference, 'warning', 'unknown-name', message);
    return true;
  }

  #add(reference: Reference, ...[severity, code, message, details]: ReportArguments): void {
    const { path, offset, layer } = reference.in;
    const part = { offset: offset + reference.start, length: reference.host.length };
    // A variable of an env file or a base file may be unused here. A container's name is wrong for every service.
    const isSure = !layer || (code === 'ignored-name' && isEnvFileEntry(path) && reference.certainty === 'sure');
    this.report.add(layer ?? this.view, path, isSure ? severity : 'warning', code, message, {
      part,
      host: reference.host,
      ...details,
    });
  }

  #rename(reference: Reference, to: string): Fix[] {
    const { path, offset, layer = this.view } = reference.in;
    const part = { offset: offset + reference.start, length: reference.host.length };
    return changePartTo(layer, path, part, to);
  }

  #reportLogging(reference: Reference): void {
    const message = say(
      '"{0}" doesn’t resolve, because the Docker engine makes this connection, and only containers can resolve service names. Publish a port and use the address of the node.',
      reference.host,
    );
    this.#add(reference, 'error', 'engine-side-name', message);
  }

  #reportUnreachable(reference: Reference, found: readonly NetworkName[], isDoubtful = false): void {
    const target = found[0]!;
    const theirs = [...new Set(found.map((entry) => entry.network))];
    const severity = reference.certainty === 'sure' && !isDoubtful && !this.#writesFile() ? 'error' : 'warning';
    const related = [
      { view: this.view, path: ['services', target.service], message: say('"{0}" is defined here', target.service) },
    ];
    const fixes = joinFixes(this.names, this.name, reference.host, severity === 'error' && !reference.in.layer);
    const own = this.#networks.join(', ');
    const bothPublish = this.service.ports?.length && this.view.config.services[target.service]?.ports?.length;
    const message = isDoubtful
      ? say(
          'This stack’s service "{0}" doesn’t resolve from "{1}", because they share no network. "{0}" is on {2}, "{1}" on {3}.',
          reference.host,
          this.name,
          theirs.join(', '),
          own,
        )
      : bothPublish
        ? say(
            '"{0}" doesn’t resolve from "{1}", because they share only the ingress network, which has no DNS names. "{0}" is on {2}, "{1}" on {3}.',
            reference.host,
            this.name,
            theirs.join(', '),
            own,
          )
        : say(
            '"{0}" doesn’t resolve from "{1}", because they share no network. "{0}" is on {2}, "{1}" on {3}.',
            reference.host,
            this.name,
            theirs.join(', '),
            own,
          );
    this.#add(reference, severity, 'no-shared-network', message, { fixes, related });
  }

  #reportIgnored(reference: Reference, host: string, dead: IgnoredName, severity: Severity): void {
    const message =
      dead.by === 'container_name'
        ? say(
            '"{0}" doesn’t resolve, because a swarm ignores container_name. Use the name of the service: "{1}".',
            host,
            dead.service,
          )
        : say(
            '"{0}" doesn’t resolve, because a swarm ignores links. Use the name of the service: "{1}".',
            host,
            dead.service,
          );
    const isOwn = dead.by === 'container_name' && dead.service in this.view.config.services;
    const fixes = [...(isOwn ? aliasFixes(this.view, dead.service) : []), ...this.#rename(reference, dead.service)];
    this.#add(reference, severity, 'ignored-name', message, { fixes });
  }

  #reportUnknown(reference: Reference, host: string): void {
    const dead = this.names.findIgnored(host);
    if (dead) {
      this.#reportIgnored(reference, host, dead, 'error');
      return;
    }
    const isSearched = this.#searchNames(reference.host).length > 0;
    if (this.#checkSpelling(reference, host, isSearched ? 'warning' : 'error')) return;
    if (isSearched) {
      if (!host.includes('.') && reference.certainty === 'sure') this.#checkSearch(reference);
      return;
    }
    // Skips names with a dot, which are usually public, and services on the host network, whose names the host
    // resolves.
    if (host.includes('.') || reference.certainty !== 'sure' || this.#isOnHost()) return;

    const mayBeContainer =
      this.#networks.some((key) => this.view.config.networks[key]?.attachable) || this.names.mayBeTask(host);
    if (this.#checkOtherNetworks(reference, host, mayBeContainer) || mayBeContainer) return;

    const message = say('No service on the networks of "{0}" has the name "{1}".', this.name, host);
    this.#add(reference, 'warning', 'unknown-name', message);
  }

  /** Returns the host name with each `dns_search` domain appended. */
  #searchNames(host: string): string[] {
    if (host.endsWith('.')) return [];
    return (this.service.dns_search ?? []).filter((domain) => domain !== '.').map((domain) => `${host}.${domain}`);
  }

  /** Warns Alpine services that rely on `dns_search`: with the engine's `ndots:0`, musl never tries a search domain. */
  #checkSearch(reference: Reference): void {
    if (!/alpine/.test(this.service.image ?? '') && describedImage(this.service)?.base !== 'alpine') return;
    const names = this.#searchNames(reference.host);
    const whole = names.find((name) => this.names.isKnown(name)) ?? names[0]!;
    const message = say(
      '"{0}" doesn’t resolve, because Alpine ignores "dns_search" when the engine sets ndots:0. Use the full name, such as "{1}".',
      reference.host,
      whole,
    );
    this.#add(reference, 'warning', 'search-domain', message, { fixes: this.#rename(reference, whole) });
  }

  /**
   * Returns true if the service's command writes a file, in which case it may only store the host name and never
   * connect.
   */
  #writesFile(): boolean {
    const { entrypoint = [], command = [] } = this.service;
    return /(?<![2&=-])>\s*(?!\/dev\/)["']?[\w./$]|\btee\s|\b(?:sed|yq)\s+-i/.test(
      [...entrypoint, ...command].join(' '),
    );
  }

  #isOnHost(): boolean {
    return this.#networks.some((key) =>
      ['host', 'bridge', 'none'].includes(this.view.config.networks[key]?.name ?? ''),
    );
  }

  /** Reports a host that looks like a misspelt name of a reachable service, and returns true if so. */
  #checkSpelling(reference: Reference, host: string, severity: Severity): boolean {
    const meant = reference.certainty === 'sure' ? this.names.suggestName(host, this.#networks) : undefined;
    if (!meant) return false;
    const message = say(
      'No service on the networks of "{0}" has the name "{1}". Did you mean "{2}"?',
      this.name,
      host,
      meant,
    );
    this.#add(reference, severity, 'unknown-name', message, { fixes: this.#rename(reference, meant) });
    return true;
  }

  #checkPort(reference: Reference, target: NetworkName): void {
    const service = this.view.config.services[target.service]!;
    if (reference.port === undefined || target.service === this.name) return;
    const served = isServed(service, reference.port);
    if (served.answers) return;
    const { host, port, in: text } = reference;
    const offset = text.offset + reference.start + host.length + 1;
    const part = { offset, length: String(port).length };
    const fixes = changePartTo(text.layer ?? this.view, text.path, part, String(served.inside));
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
    this.report.add(text.layer ?? this.view, text.path, 'warning', 'port-not-served', message, { part, host, fixes });
  }
}

type ReportArguments = [
  Parameters<Report['add']>[2],
  Parameters<Report['add']>[3],
  Parameters<Report['add']>[4],
  Details?,
];
