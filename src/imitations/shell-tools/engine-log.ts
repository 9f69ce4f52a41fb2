import type { Process } from '../../simulation/unix';
import { enginePid } from '../../simulation/unix/programs/network/listeners';
import { formattedTime } from '../../simulation/unix/programs/system/date';

/** The log lines that systemd and dockerd write while the engine starts. */
export const engineStartLines: readonly (readonly [from: string, text: string])[] = [
  ['systemd[1]', 'Starting docker.service - Docker Application Container Engine...'],
  [`dockerd[${enginePid}]`, 'time="TIME" level=info msg="Starting up"'],
  [`dockerd[${enginePid}]`, 'time="TIME" level=info msg="Loading containers: done."'],
  [`dockerd[${enginePid}]`, 'time="TIME" level=info msg="Daemon has completed initialization"'],
  [`dockerd[${enginePid}]`, 'time="TIME" level=info msg="API listen on /run/docker.sock"'],
  ['systemd[1]', 'Started docker.service - Docker Application Container Engine.'],
];

/** Returns dockerd's startup log, as a machine without systemd keeps it in a file. */
export function engineLog({ processes, sim }: Process): string {
  const time = formattedTime(processes.get(1)?.started ?? sim.now, '%Y-%m-%dT%H:%M:%S.%NZ');
  return engineStartLines
    .map(([from, text]) => (from.startsWith('dockerd') ? `${text.replace('TIME', time)}\n` : ''))
    .join('');
}
