// Lists the ports that a service's own settings, and those of its clients, name for its server.
import type { Service } from '../../api';
import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { containsWords } from '../../formats/word-search';
import { stackOf } from '../../observation/observation';
import type { Container } from '../../simulation/daemon/containers/container';
import { configuredPorts } from '../../simulation/daemon/containers/network/answered-ports';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { ExampleValue } from '../copy/blame/invention';
import { connectionsOf } from './collect';
import type { CopyView, RunningTask } from './copy-view';
import { labelsOf } from './roles';

export interface PortSources {
  /** The value of the variable `PORT`. */
  readonly variable: number | undefined;
  /** The ports in that and other variables and flags that certainly say where the server listens. */
  readonly configured: readonly number[];
  /** The ports of the container's own address that its health check asks for. */
  readonly checked: readonly number[];
  readonly published: readonly { readonly outside: number | undefined; readonly inside: number }[];
  /** The ports under the stack file's key `expose`. */
  readonly listed: readonly number[];
  /** The ports in the labels for Traefik. */
  readonly routed: readonly number[];
  /** The ports in other services' addresses for it. */
  readonly addressed: readonly number[];
  /** The ports that its command or variables seem to open. They can agree with a connection, but never contradict one. */
  readonly opened: readonly number[];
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

/** Captures the port of an address that stands for all interfaces, as `0.0.0.0:80` and `:80` do, or of the flag `--port`. */
const openedPort = /(?:0\.0\.0\.0:|\[::\]:|[\s="']:|\s--port[ =]["']?)(\d{2,5})(?![\w.:/-])/g;

function openedPorts({ argv, given }: Container): number[] {
  const texts = [argv.join(' '), ...(given.Env ?? [])];
  return texts.flatMap((text) => [...text.matchAll(openedPort)].map(([, port]) => Number(port)));
}

/** Lists the addresses with a port that services use, by the service that they mean. */
const addressesIn = memoizeByObject((copy: CopyView) => {
  const addresses = copy.names.services.flatMap((client) =>
    connectionsOf(copy, client).flatMap(({ kind, service, host, port, detail }) => {
      const isAddress = (kind === 'reference' || kind === 'upstream') && !detail?.isDoubtful;
      if (!isAddress || port === undefined) return [];

      // Of several services with one name, a client means the one in its own stack.
      const owners = copy.names.meant(client, host);
      const [server, rival] = owners.filter((owner) => owners.length === 1 || stackOf(owner) === stackOf(client));
      const isInvented = copy.examplesOf(service).some(({ value }) => containsWords(value, String(port)));
      return server && server !== client && !rival && !isInvented ? { server: server.Spec.Name, port } : [];
    }),
  );
  return Map.groupBy(addresses, ({ server }) => server);
});

const exposedPort = /^(\d+)(?:\/tcp)?$/;

export function findPortSources(copy: CopyView, { service, container }: RunningTask): PortSources {
  const spec = copy.service(service);
  const examples = copy.examplesOf(service);
  const { expose = [] } = copy.hintsOf(service);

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
    listed: expose
      .flatMap((entry) => exposedPort.exec(entry)?.[1] ?? [])
      .map(Number)
      .filter(isGiven('expose')),
    routed: routed.map(({ value }) => Number(value)),
    addressed: (addressesIn(copy).get(service) ?? []).map(({ port }) => port),
    opened: openedPorts(container).filter(isGiven('environment')).filter(isGiven('command')),
  };
}

const nameOf = ({ what }: ExampleValue): string => String(what.values);
