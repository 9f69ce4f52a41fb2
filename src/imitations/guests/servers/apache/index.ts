import type { Command, Guest, GuestServer } from '../../../../simulation/daemon/guest';
import {
  failedStartWith,
  isOfficial,
  isReadOnly,
  mayHaveCustomFiles,
  startLog,
} from '../../../../simulation/daemon/guests/start';
import { hostAddresses } from '../../../../simulation/unix';
import { Apache } from './apache';
import { apacheCommand } from './command';
import { ApacheConf } from './conf';

const pidFile = '/usr/local/apache2/logs/httpd.pid';
const unwritten = `[core:error] [pid 1:tid 1] (30)Read-only file system: AH00099: could not create ${pidFile}\n[core:error] [pid 1:tid 1] AH00100: httpd: could not log pid to file ${pidFile}\n`;

const httpd: GuestServer = {
  open: ({ process }) => new Apache(process),
  check(host, start) {
    const { argv, container, process } = host;
    const mistake =
      mayHaveCustomFiles(container) && process.env.has('HTTPD_VERSION') && new ApacheConf(process, argv).mistake;
    return failedStartWith(mistake || (isOfficial(host, start, 'httpd') && isReadOnly(host, pidFile) && unwritten));
  },
  log: startLog((usual, { container: { definition, mounts, task }, process }) => {
    const isChanged = definition.steps || task?.files || mounts.length > 0;
    const hasName = isChanged && new ApacheConf(process).main.some((one) => one.name === 'servername');
    return hasName ? usual.replace(/AH00558.*\n/g, '') : usual;
  }),
  portTaken: (port) =>
    `(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:${port}\nno listening sockets available, shutting down\n`,
  writesRealFiles: true,
};

const toolFor = ({ argv, container, probe }: Command) =>
  !probe && container.definition.behaviour.site === 'httpd' ? apacheCommand(argv) : undefined;

export const apache: Guest = {
  servers: { httpd },
  shortFlags: { httpd: /^-[tvVlLMSh]$/ },
  shortCommand: toolFor,
  command: (command) => (command.first ? undefined : toolFor(command)),
  titles(program) {
    const name = /^(apache2|httpd)-foreground$/.exec(program)?.[1];
    if (!name) return undefined;
    return {
      own: [name, '-DFOREGROUND'],
      children: Array(name === 'httpd' ? 3 : 5).fill(`${name} -DFOREGROUND`),
      user: 'www-data',
    };
  },
  // If the host name doesn't resolve, Apache logs AH00557 before AH00558.
  fill: (text, _, process) =>
    text.includes('AH00558') && hostAddresses(process, process.hostname).length === 0
      ? text.replace(
          /AH00558: (\w+)/g,
          (whole, name) => `AH00557: ${name}: apr_sockaddr_info_get() failed for ${process.hostname}\n${whole}`,
        )
      : undefined,
};
