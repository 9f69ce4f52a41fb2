// Lists the ports that a service's own settings name for its server.
import type { Service } from '../../api';
import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Container } from '../../simulation/daemon/containers/container';
import { configuredPorts } from '../../simulation/daemon/containers/network/answered-ports';
import type { CopyView, RunningTask } from './copy-view';
import type { ExampleValue } from './invented';
import { labelsOf } from './roles';

export interface PortSources {
  /** The value of the variable `PORT`. */
  readonly variable: number | undefined;
  /** The ports in that and other variables and flags that certainly say where the server listens. */
  readonly configured: readonly number[];
  /** The ports of the container's own address that its health check asks for. */
  readonly checked: readonly number[];
  readonly published: readonly { readonly outside: number | undefined; readonly inside: number }[];
  /** The ports in the labels for Traefik. */
  readonly routed: readonly number[];
}

/** Matches a container's own address with a port, which it captures, or in a URL without one. */
const ownAddress =
  /(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])[: ](\d{2,5})\b|http:\/\/(?:localhost|127\.0\.0\.1)(?![:\w.])/g;

/** The spec comes first, because a stand-in has a health check of its own. */
function checkedPorts({ Spec }: Service, { config }: Container): number[] {
  const test = Spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test ?? config.Healthcheck?.Test ?? [];
  const addresses = [...test.join(' ').matchAll(ownAddress)];
  return [...new Set(addresses.map(([, port = 80]) => Number(port)))];
}

export function findPortSources(copy: CopyView, { service, container }: RunningTask): PortSources {
  const spec = copy.service(service);
  const examples = copy.examplesOf(service);

  // An example value is no evidence, unless the same variable also gives the port of a route or a published port.
  const sharedNames = examples.filter(({ path }) => path.includes('labels') || path[0] === 'ports').map(nameOf);
  const invented = examples.filter((example) => !sharedNames.includes(nameOf(example)));
  const isGiven = (key: string) => (port: number) =>
    !invented.some(({ path, value }) => path[0] === key && Number(value) === port);

  const variable = container.given.Env?.findLast((pair) => pair.startsWith('PORT='))?.slice('PORT='.length);
  const published = (spec.Spec.EndpointSpec?.Ports ?? []).filter(({ Protocol = 'tcp' }) => Protocol === 'tcp');
  const routed = readTraefikLabels(labelsOf(spec)).filter(({ option }) => option === 'loadbalancer.server.port');

  return {
    variable: [Number(variable)].filter(Boolean).find(isGiven('environment')),
    configured: configuredPorts(container, true).filter(isGiven('environment')).filter(isGiven('command')),
    checked: checkedPorts(spec, container).filter(isGiven('healthcheck')),
    published: published.map(({ PublishedPort, TargetPort = 0 }) => ({ outside: PublishedPort, inside: TargetPort })),
    routed: routed.map(({ value }) => Number(value)),
  };
}

const nameOf = ({ what }: ExampleValue): string => String(what.values);
