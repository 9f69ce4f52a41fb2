import { parseStackPorts } from '../../../formats/ports';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import type { ComposePort } from '../../compose/types';
import { replacementFix } from '../../fixes/fix';
import type { Path } from '../../yaml/values';
import { isList, isMap } from '../../yaml/values';
import { changeTo } from '../change-to';
import type { ClusterView } from '../cluster/cluster-view';
import type { Fix } from '../diagnostic';
import { say } from '../diagnostic';
import { ownServices } from '../discovery/neighbours';
import { isServed, usualPorts } from '../discovery/served-ports';
import type { StackView } from '../stack-view';

interface PublishedPort {
  readonly view: StackView;
  readonly service: string;
  readonly path: Path;
  readonly number: number;
  readonly target: number;
  readonly protocol: string;
  readonly isHost: boolean;
}

/** Returns the ports that a stack publishes under explicit numbers. */
export function publishedPorts(view: StackView, services = view.services): PublishedPort[] {
  return services.flatMap(([service]) => {
    const ports: Path = ['services', service, 'ports'];
    const entries = view.at(ports);
    return (isList(entries) ? entries : []).flatMap((entry, index) => {
      const read = isMap(entry) ? [entry as ComposePort] : isList(entry) ? [] : shortPorts(String(entry));
      return read.flatMap(({ published, target = 0, protocol = 'tcp', mode }): PublishedPort[] => {
        if (typeof published !== 'number' || published === 0) return [];
        const isHost = mode === 'host';
        return [{ view, service, path: [...ports, index], number: published, target, protocol, isHost }];
      });
    });
  });
}

function shortPorts(text: string): readonly ComposePort[] {
  try {
    return parseStackPorts(text).ports;
  } catch {
    return [];
  }
}

/** Reports dnsrr services with ingress ports: the routing mesh needs a virtual IP, and dnsrr has none (ALLOC-32). */
export function checkRoundRobin(view: StackView, report: Report): void {
  for (const [name, { ports = [], deploy }] of view.services) {
    if (deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr' || ports.every((port) => port.mode === 'host')) continue;
    const path = ['services', name, 'deploy', 'endpoint_mode'];
    const fixes = [changeTo(view, path, 'vip'), ...toHostMode(view, name, ports)];
    const message = say(
      'The engine refuses "{0}", because the endpoint mode dnsrr doesn’t allow ports on the routing mesh.',
      name,
    );
    const related = [{ path: ['services', name, 'ports'], message: say('These ports are published in ingress mode') }];
    report.add(view, path, 'error', 'dnsrr-ingress-port', message, { fixes, related });
  }
}

function toHostMode(view: StackView, name: string, ports: readonly ComposePort[]): Fix[] {
  const path: Path = ['services', name, 'ports'];
  const list = ports.map(({ target = 0, published, protocol = 'tcp' }) => ({
    target,
    ...(published ? { published } : {}),
    protocol,
    mode: 'host',
  }));
  return [replacementFix(view, path, say('Publish the ports in host mode'), list)];
}

/** Reports ports that are published twice for one protocol. Only host-mode ports may share a number (ALLOC-53). */
export function checkPortConflicts(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const taken = new Map<string, PublishedPort[]>();
  for (const port of publishedPorts(view)) {
    const key = `${port.number}/${port.protocol}`;
    const others = taken.get(key) ?? [];
    const other = others.find((earlier) => !(earlier.isHost && port.isHost) || isSame(earlier, port));
    if (other) reportTwice(port, other, report);
    else reportRunning(port, report, cluster);
    taken.set(key, [...others, port]);
  }
}

const isSame = (port: PublishedPort, other: PublishedPort) => port.service === other.service;

function reportTwice(port: PublishedPort, other: PublishedPort, report: Report): void {
  const { number, protocol, view, path } = port;
  const related = [{ path: other.path, message: say('"{0}" publishes the same port here', other.service) }];
  const message = isSame(port, other)
    ? say('"{0}" publishes port {1}/{2} twice.', port.service, number, protocol)
    : say('Port {0}/{1} is already published by "{2}".', number, protocol, other.service);
  report.add(view, path, 'error', 'port-conflict', message, { related });
}

function reportRunning(port: PublishedPort, report: Report, cluster: ClusterView | undefined): void {
  const own = ownServices(port.view, cluster);
  const user = cluster?.services?.find((service) => {
    if (own.has(service)) return false;
    const ports = [...(service.Spec.EndpointSpec?.Ports ?? []), ...(service.Endpoint?.Ports ?? [])];
    return ports.some((config) => {
      const isIngress = config.PublishMode !== 'host';
      const same = config.PublishedPort === port.number && (config.Protocol ?? 'tcp') === port.protocol;
      return same && (isIngress || !port.isHost);
    });
  });
  if (!user) return;
  const message = say(
    'Port {0}/{1} is in use by the running service "{2}".',
    port.number,
    port.protocol,
    user.Spec.Name,
  );
  report.add(port.view, port.path, 'error', 'port-conflict', message, { isAboutCluster: true });
}

/** Reports published ports whose target the image doesn't listen on. */
export function checkTargetPorts(view: StackView, report: Report): void {
  const known = view.services.filter(([, service]) => service.ports && usualPorts(service));
  for (const { service: name, path, target, protocol } of publishedPorts(view, known)) {
    const service = view.config.services[name]!;
    // Skip a service with `build`, `entrypoint` or `env_file`, which may add settings that the file doesn't show.
    // Ignore `ports` and `expose`, which don't prove that the image listens.
    const isPlain = ['build', 'entrypoint', 'env_file'].every((key) => !view.has(['services', name, key]));
    if (protocol !== 'tcp' || !isPlain || typeof target !== 'number') continue;
    const served = isServed({ ...service, ports: [], expose: [] }, target);
    if (served.answers || !served.inside || JSON.stringify([service.command, service.environment]).includes(unsetText))
      continue;
    const message = say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', name, target, served.inside);
    report.add(view, path, 'warning', 'port-not-served', message);
  }
}
