// Commands that start, check and stop the servers of a container's packages.

import { pgPromote } from '../../guests/servers/sql/database';
import { supervisorProgram } from '../../guests/servers/supervisor';
import { isNginxCommand, nginxCommand } from '../../guests/sites';
import type { Process, Program } from '../../unix';
import { toolName } from '../../unix';
import { derive } from '../../unix/derive';
import { installedServer } from '../images/made-image';
import { addServer, endServer } from './background-server';
import type { Container } from './container';
import { hasSupervisor } from './libraries';

/** The server that `service NAME start` or `/etc/init.d/NAME start` brings into the background. */
function startedDaemon([name = '', ...words]: readonly string[]): string | undefined {
  const [script, action] = toolName(name) === 'service' ? words : [/^\/etc\/init\.d\/(.+)/.exec(name)?.[1], words[0]];
  return action === 'start' || action === 'restart' ? script : undefined;
}

function ofNginx(container: Container, signalFirst: (number: number) => void): Program | undefined {
  const { builds, definition, extraTools, shellServers } = container;
  const isInstalled = !builds && (definition.servers?.nginx ?? installedServer('nginx', extraTools));
  if (!isInstalled && !definition.behaviour.site?.startsWith('nginx')) return undefined;
  const started = shellServers?.find(({ behaviour }) => behaviour.site === 'nginx');
  return nginxCommand(
    (number) => (started?.isBehind || started?.end ? endServer(container, started) : signalFirst(number)),
    () => {
      (started ?? container).site = undefined;
    },
  );
}

/** The program for such a command; undefined for all others. `signalFirst` gives a signal to the container's first process. */
export function serverCommand(
  container: Container,
  process: Process,
  argv: readonly string[],
  signalFirst: (number: number) => void,
): Program | undefined {
  const { builds, definition, extraTools } = container;
  if (isNginxCommand(argv)) return ofNginx(container, signalFirst);
  if (toolName(argv[0] ?? '') === 'pg_ctl' && argv.includes('promote') && !builds) return pgPromote;
  const daemon = startedDaemon(argv);
  const words = daemon === 'supervisor' ? ['supervisord'] : argv;
  const ofSupervisor = hasSupervisor(definition, extraTools) && supervisorProgram(derive(process, { argv: words }));
  if (ofSupervisor) return (own) => ofSupervisor(derive(own, { argv: words }));
  const behaviour = daemon && (definition.servers?.[daemon] ?? installedServer(daemon, extraTools));
  if (!behaviour) return undefined;
  return ({ cwd }) => {
    if (!builds) addServer(container, { behaviour, exec: false, argv: [daemon], cwd, isBehind: true });
    return 0;
  };
}
