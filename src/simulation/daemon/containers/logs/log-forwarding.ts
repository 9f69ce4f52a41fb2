import type { Labels } from '../../../../api';
import { timestamp } from '../../../runtime';
import { httpRequest } from '../../../unix';
import { formattedTime } from '../../../unix/programs/system/date';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { logDriverOf } from '../host-config-view';
import type { ProcessHost } from '../processes/container-process';
import type { LogLine } from './log-buffer';
import { logOptionsOf, selectedLogAttributes } from './log-options';

/** For each remote logging driver, the option that sets its server's address, and the default address. */
const addressOptions: Readonly<Record<string, readonly [option: string, address: string]>> = {
  fluentd: ['fluentd-address', 'tcp://127.0.0.1:24224'],
  gelf: ['gelf-address', ''],
  syslog: ['syslog-address', ''],
};

/** The machines that are currently sending a log line. */
const sending = new WeakSet<ProcessHost>();

function messageOf(container: Container, { text, time, stream }: LogLine, machine: string, chosen: Labels): object {
  const { tag = container.shortId, ...extra } = chosen;
  const isError = stream === 'stderr';
  const name = `/${container.name}`;
  switch (logDriverOf(container)) {
    case 'fluentd':
      return { tag, record: { container_id: container.id, container_name: name, source: stream, log: text, ...extra } };
    case 'gelf':
      return {
        version: '1.1',
        host: machine,
        short_message: text,
        timestamp: timestamp(time),
        level: isError ? 3 : 6,
        ...extra,
        command: container.argv.join(' '),
        container_id: container.id,
        container_name: container.name,
        created: timestamp(container.created),
        image_id: container.image.id,
        image_name: container.config.Image ?? '',
        tag,
      };
    default: {
      const start = `<${isError ? 27 : 30}>${formattedTime(time, '%b %e %H:%M:%S')} ${machine} ${tag}[${container.pid}]`;
      return { message: `${start}: ${text}` };
    }
  }
}

/** Returns the server that a container's log options name. `name` is empty if there is none. */
function serverOf(container: Container) {
  const driver = logDriverOf(container);
  const [option = '', otherwise = ''] = addressOptions[driver] ?? [];
  const address = logOptionsOf(container)[option] ?? otherwise;
  const [, protocol = 'tcp', name = '', port = driver === 'fluentd' ? 24_224 : 514] =
    /^(?:([\w+]+):\/\/)?([\w.-]+)(?::(\d+))?$/.exec(address) ?? [];
  return { driver, protocol, name: name === 'localhost' ? '127.0.0.1' : name, port: Number(port) };
}

/**
 * Checks that a logging driver can connect to its server before the container starts, except with `fluentd-async`.
 * Throws if the server's host is a swarm service's name, or a simulated machine on which nothing listens on that TCP
 * port.
 */
export function checkLogServer(
  container: Container,
  { wire, hostname, hostFiles }: Pick<ContainerContext, 'wire' | 'hostname' | 'hostFiles'>,
): void {
  if (!Object.hasOwn(addressOptions, logDriverOf(container))) return;
  const { driver, protocol, name, port } = serverOf(container);
  const options = logOptionsOf(container);
  if (/^(?:1|t|true)$/i.test(options['fluentd-async'] ?? options['fluentd-async-connect'] ?? '')) return;
  const address = wire.addressOf(name) ?? name;
  const node = wire.node(name.startsWith('127.') ? (wire.addressOf(hostname) ?? '') : address);
  const start =
    driver === 'gelf' ? `gelf: cannot connect to GELF endpoint: ${options['gelf-address']?.replace(/^.*\//, '')} ` : '';
  // The engine resolves the log server's name on the host, where service names are unknown. Other unknown names may be
  // the user's real servers, so they pass.
  if (!node && wire.isService(name) && !hostFiles.read('/etc/hosts')?.split(/\s+/).includes(name))
    throw new Error(`${start}dial ${protocol.slice(0, 3)}: lookup ${name}: no such host`);
  if (!node || !protocol.startsWith('tcp') || node.published('tcp', port) || wire.listens(node.hostname, port)) return;
  throw new Error(`${start}dial tcp ${address}:${port}: connect: connection refused`);
}

/**
 * Forwards a container's output to its log server, and returns a function that stops this. Output that a forwarded line
 * causes isn't forwarded in turn, to avoid an endless loop.
 */
export function sendLogs(container: Container, host: ProcessHost): (() => void) | undefined {
  const { driver, protocol, name, port } = serverOf(container);
  if (name === '') return undefined;
  let chosen: Labels;
  try {
    chosen = selectedLogAttributes(container, host.machineName);
  } catch {
    return undefined;
  }
  return container.logs.follow((lines) => {
    if (sending.has(host)) return;
    sending.add(host);
    for (const line of lines) {
      const body = JSON.stringify(messageOf(container, line, host.machineName, chosen));
      const request = httpRequest(`/${driver}`, { method: 'LOG', body, isUdp: protocol === 'udp' });
      host.httpToNode(name, port, request, host.machineName);
    }
    sending.delete(host);
  });
}
