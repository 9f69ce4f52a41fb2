import { toolName } from '../../../unix';
import { serverPorts, usualPorts } from '../../images/catalogue/programs';
import type { Behaviour } from '../../images/definition';
import type { Wire } from '../../wire';
import type { Container } from '../container';

/** Matches variables that set the port on which the program itself listens. */
const ownPort =
  /^(?:(?:APP|HTTP|LISTEN|NODE|SERVER|WEB)_)?PORT$|^ASPNETCORE_(?:URLS|HTTPS?_PORTS)$|(?<!ADVERTISED_)LISTENERS?$/i;
/**
 * Matches the port variables of catalogue images, such as `GF_SERVER_HTTP_PORT`, `PGADMIN_LISTEN_PORT` or
 * `REGISTRY_HTTP_ADDR`.
 */
const describedPort =
  /(?:^|_)(?:HTTPS?|JETTY|LISTEN|ROCKET|SERVER|TCP|UI|WEB|WEBUI)_+PORT$|_HTTP_ADDR$|^(?:WHOAMI_PORT_NUMBER|PGPORT|MYSQL_TCP_PORT)$/i;
/** Matches variables that might contain a listening port. */
const anyPort = /port|listen|bind|addr|url/i;
const flag = /^--?(?:(?:http|server|listen|web)[-_.]?)?(?:port|p|bind|b|listen|listen-address|address|addr)$/i;

const numbersIn = (text: string): number[] => (text.match(/(?<![\d.])\d{2,5}(?![\d.])/g) ?? []).map(Number);

/**
 * Returns the ports that a container is configured to listen on. With `surely`, only unambiguous variables and flags
 * count.
 */
export function configuredPorts({ config, argv, definition }: Container, surely: boolean): number[] {
  const own = `${toolName(definition.name)}_port`.toUpperCase();
  const isDescribed = !definition.unknown;
  const env = (config.Env ?? []).flatMap((pair) => {
    const [name = '', value = ''] = pair.split(/=(.*)/s);
    const says = surely
      ? ownPort.test(name) || (isDescribed && (describedPort.test(name) || name.toUpperCase() === own))
      : anyPort.test(name);
    return says ? numbersIn(value) : [];
  });
  const words = argv.flatMap((word, index) => {
    const [name = '', value] = word.split(/=(.*)/s);
    if (value !== undefined) return name.startsWith('-') && (!surely || flag.test(name)) ? numbersIn(value) : [];
    if (flag.test(argv[index - 1] ?? '')) return numbersIn(word);
    return surely ? [] : numbersIn(/[\s:]/.test(word) ? word : '');
  });
  return [...env, ...words];
}

/** Returns the ports of a container that its own health check connects to. */
function healthCheckPorts({ config }: Container): number[] {
  const test = (config.Healthcheck?.Test ?? []).join(' ');
  const named = [...test.matchAll(/(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[?::1\]?)[:/ ]+(\d{2,5})\b/g)].map(
    ([, port]) => Number(port),
  );
  const usual = Object.entries(usualPorts).filter(([name]) => new RegExp(`(?<![\\w-])${name}(?![\\w-])`).test(test));
  return [...named, ...numbersIn(test), ...usual.map(([, port]) => port)];
}

/**
 * Returns true if a container's server answers on a TCP port. The server of an unknown image answers wherever its stack
 * expects it to: on published and exposed ports, and on ports named by its settings, health check or labels, or by
 * other services. If the container names no port, the server also answers on the port in a proxy's settings
 * (`isConfigured`). It doesn't answer on a health check's port that contradicts the rest of the stack file.
 */
export function answersOn(
  container: Container,
  behaviour: Behaviour,
  port: number,
  wire: Wire,
  isConfigured = false,
): boolean {
  // No program listens on port 0, so a probe of that port tests only the network route.
  if (port === 0) return false;
  if (behaviour.listens?.includes(port)) return true;
  if (!behaviour.anyPort) return behaviour.listens !== undefined && configuredPorts(container, true).includes(port);
  const { config, hostConfig, task } = container;
  const exposed = [...Object.keys(config.ExposedPorts ?? {}), ...Object.keys(hostConfig.PortBindings ?? {})];
  if (exposed.some((exposedPort) => Number.parseInt(exposedPort, 10) === port)) return true;
  const published = [
    ...(task?.service?.ingressPorts ?? []).map((ingressPort) => ({
      inside: ingressPort.TargetPort,
      outside: ingressPort.PublishedPort,
    })),
    ...(task?.ports ?? []).map(({ target, published: outside }) => ({ inside: target, outside })),
  ];
  for (const [inside, bindings] of Object.entries(hostConfig.PortBindings ?? {})) {
    for (const { HostPort } of bindings ?? [])
      published.push({ inside: Number.parseInt(inside, 10), outside: Number(HostPort) });
  }
  if (published.some(({ inside }) => inside === port) || configuredPorts(container, false).includes(port)) return true;
  if (serverPorts.get(toolName(container.argv[0] ?? '')) === port && configuredPorts(container, true).length === 0)
    return true;
  if (isConfigured && exposed.length + published.length + configuredPorts(container, true).length === 0) return true;
  if (task?.service && wire.namesPort(task.service.serviceID, port)) return true;
  if (Object.values(config.Labels ?? {}).some((value) => value === String(port))) return true;
  if (!healthCheckPorts(container).includes(port)) return false;
  const isOutside = published.some(({ outside }) => outside === port);
  return !isOutside && configuredPorts(container, true).length === 0;
}
