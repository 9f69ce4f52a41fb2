import type { Guest, GuestHost, GuestServer } from '../../simulation/daemon/guest';
import { failedStartWith } from '../../simulation/daemon/guests/start';
import type { Tool } from '../../simulation/daemon/guests/tools';
import { outsideBuilds, serverTool } from '../../simulation/daemon/guests/tools';
import { proxyVersionOf } from '../../simulation/daemon/proxy-versions';
import { millisecond } from '../../simulation/runtime';
import { Traefik } from './traefik';
import { traefikVersion } from './version';

const open = ({ container, ownProcess, neighbours, image = '' }: GuestHost) =>
  new Traefik(ownProcess, neighbours, image, proxyVersionOf(image, container.definition));

const server: GuestServer = {
  open,
  check(host) {
    const { trouble, warning } = open(host);
    if (warning && !trouble) host.process.stdout(warning);
    return failedStartWith(trouble);
  },
  log(usual, host, part) {
    if (part !== 'logs') return usual;
    const site = open(host);
    const { file } = site;
    const more = site.startLines + site.refusalLines + (host.container.definition.anyTool ? '' : site.folderLine);
    return (file === undefined ? usual : usual.replace('from flags.', () => `from file: ${file}`)) + more;
  },
};

const tool: Tool = {
  port: 8_080,
  time: 20 * millisecond,
  refusal: () => ({
    err: 'Error calling healthcheck: Head "http://:8080/ping": dial tcp :8080: connect: connection refused\n',
    code: 1,
  }),
};

export const traefik: Guest = {
  servers: { traefik: server },
  shortCommand({ argv, container: { config, definition } }) {
    if (definition.behaviour.site !== 'traefik') return undefined;
    return traefikVersion(definition, proxyVersionOf(config.Image ?? '', definition).version, argv);
  },
  command: outsideBuilds(
    (command, { behaviour }) =>
      behaviour.site === 'traefik' &&
      command.name === 'traefik' &&
      command.argv[1] === 'healthcheck' &&
      serverTool(tool, command),
  ),
};
