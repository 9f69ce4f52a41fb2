import { usualArgv } from '../../simulation/daemon/containers/configuration';
import type { Container } from '../../simulation/daemon/containers/container';
import { hasUnknownSettings } from '../../simulation/daemon/containers/files/unknown-files';
import { endServer } from '../../simulation/daemon/containers/processes/background-server';
import { withoutEntrypointScript } from '../../simulation/daemon/containers/processes/entry-scripts';
import { isInHighSlot } from '../../simulation/daemon/containers/processes/main-process';
import { notFoundLine } from '../../simulation/daemon/containers/processes/wrapped-failure';
import type { FailedStart, Guest, GuestHost, GuestServer, Start } from '../../simulation/daemon/guest';
import { isOfficial, mayHaveCustomFiles, rootLacks } from '../../simulation/daemon/guests/start';
import { installedServer } from '../../simulation/daemon/images/catalogue/packages';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { proxyVersionOf } from '../../simulation/daemon/proxy-versions';
import type { Program } from '../../simulation/unix';
import { isNginxCommand, nginxCommand } from './command';
import { ConfigurationError } from './conf';
import { afterStartScripts, runStartScripts } from './entry-script';
import { emergMessage } from './log';
import { configurationOf, leavesDaemon, Nginx } from './nginx';
import { hidesNotices, nginxStartLog } from './start';

/** Returns the version of an image of nginx. Another image may have any release from its packages. */
function versionOf({ config, definition }: Container): string | undefined {
  if (definition.behaviour.site !== 'nginx' || imageFacts(definition).family?.value !== 'nginx') return undefined;

  const { version, isSure } = proxyVersionOf(config.Image ?? '', definition);
  return isSure ? version : undefined;
}

/**
 * Loads the configuration and returns its error message, if any. With `keeps`, later file changes take effect only
 * after a reload.
 */
function read(host: GuestHost, keeps = true): string | undefined {
  const { argv, container, process } = host;
  const isUnknown = hasUnknownSettings(container);
  try {
    const site = new Nginx(process, versionOf(container), argv);
    if (!isUnknown) site.checkSurroundings();
    if (site.upstreams.hasAddresses || (keeps && !isUnknown)) host.keep(site);
    return undefined;
  } catch (error) {
    // A missing file isn't an error if it may be in a bind-mounted host folder with unknown contents. Errors in
    // existing files still count.
    const isElsewhere =
      !configurationOf(process.argv).startsWith('/etc/nginx/') && container.mounts.some(({ assumed }) => assumed);
    if ((isUnknown || isElsewhere) && !(error instanceof ConfigurationError)) return undefined;
    return emergMessage(process, error);
  }
}

function check(host: GuestHost, start: Start): FailedStart | undefined {
  const { container, process } = host;
  const { argv, definition } = container;
  const said =
    (argv !== usualArgv(definition) || mayHaveCustomFiles(container)) && read(host, !isInHighSlot(container));
  if (said) return { said };
  if (isOfficial(host, start, 'nginx') && rootLacks(host, 'CHOWN'))
    return { said: 'nginx: [emerg] chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)\n' };
  // The image's entry script treats a leading flag as a program name, so `docker run nginx -g ...` fails.
  const [script, flag = ''] = argv;
  if (definition.name === 'nginx' && script === '/docker-entrypoint.sh' && flag.startsWith('-'))
    return definition.base === 'alpine'
      ? { said: `${script}: exec: line 47: illegal option ${flag.slice(0, 2)}\n`, code: 2 }
      : { said: `${notFoundLine(container, flag)}\n`, code: 127 };
  // Without `daemon off;`, the command exits and its container stops.
  const leaves =
    leavesDaemon(withoutEntrypointScript(definition, process.argv), process) && !hasUnknownSettings(container);
  return leaves ? { said: '', code: 0 } : undefined;
}

const server: GuestServer = {
  open({ container, process, argv }) {
    try {
      return new Nginx(process, versionOf(container), argv);
    } catch {
      return undefined;
    }
  },
  prepare: ({ container, process, argv }) => runStartScripts(container, process, argv),
  check,
  log(usual, { container, process }, part) {
    if (part === 'logs') return usual && nginxStartLog(usual, container, process);
    return part === 'stopLogs' && hidesNotices(container, process) ? '' : usual;
  },
  reload: { signals: [1], read },
  beforeExec: read,
  portTaken: (port) =>
    `nginx: [emerg] bind() to 0.0.0.0:${port} failed (98: Address already in use)\nnginx: [emerg] still could not bind()\n`,
  writesRealFiles: true,
};

function commandIn(container: Container, signalFirst: (number: number) => void): Program | undefined {
  const { builds, definition, extraTools, shellServers } = container;
  const isInstalled = !builds && (definition.servers?.nginx ?? installedServer('nginx', extraTools));
  if (!isInstalled && !definition.behaviour.site?.startsWith('nginx')) return undefined;
  const started = shellServers?.find(({ behaviour }) => behaviour.site === 'nginx');
  return nginxCommand(
    versionOf(container),
    (number) => (started?.isBehind || started?.end ? endServer(container, started) : signalFirst(number)),
    () => {
      (started ?? container).site = undefined;
    },
  );
}

/** Returns the number of worker processes. The default configuration gets two, to match the startup log. */
function nginxWorkers({ files, definition }: Container): number {
  const settings = files ? files.read('/etc/nginx/nginx.conf') : definition.files?.['/etc/nginx/nginx.conf'];
  const given = /^\s*worker_processes\s+(\w+)/m.exec(String(settings))?.[1] ?? 1;
  return Math.min(Number(given) || 2, 64);
}

export const nginx: Guest = {
  servers: { nginx: server },
  isProgram: isNginxCommand,
  daemonizes: leavesDaemon,
  command({ argv, container, first, name, process, signalFirst }) {
    const program = isNginxCommand(argv) ? commandIn(container, signalFirst) : undefined;
    if (!program || !first || container.builds || name !== 'nginx') return program;
    return afterStartScripts(container, program, argv === process.argv ? undefined : argv);
  },
  titles: (program, argv, container) =>
    program === 'nginx'
      ? {
          own: ['nginx:', 'master', 'process', ...argv],
          children: Array(nginxWorkers(container)).fill('nginx: worker process'),
          user: 'nginx',
        }
      : undefined,
};
