import type { Service } from '../../api';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { attachmentsOf, runsNow, tasksByService } from '../../observation/observation';
import { theSwarm } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { ExaminedSwarm, ReportScope, Sign } from '../in-swarm';

export const proxyStopped: Cause = {
  code: 'proxy-stopped',
  level: 'harm',
  provenBy: 'swarm',
  page: {
    title: 'The only proxy has stopped',
    what: 'A proxy is a standalone container on the manager and on an overlay network, as panels such as Dokploy set it up. The container isn’t running, and the swarm doesn’t restart it. No other proxy runs.',
    sample: "The proxy traefik isn't running, and no other proxy runs. The sites behind it don't answer.",
    fix: 'Start it with `docker start CONTAINER`. If it stops again, read `docker logs CONTAINER`. Remove the container if you no longer need it.',
    manual: 'doctor.md#problems',
  },
  inReport: findStoppedProxies,
};

/**
 * Finds a proxy in a plain container that has stopped, and shares a network with the examined services. The swarm
 * doesn't know it, so no task shows the outage.
 */
function findStoppedProxies(swarm: ExaminedSwarm, { services, proxies }: ReportScope): Sign[] {
  const { containers } = proxies;
  if (containers.length === 0 || containers.some(({ isRunning }) => isRunning)) return [];

  const runs = ({ ID }: Service) =>
    tasksByService(swarm)
      .get(ID)
      ?.some((task) => runsNow(task, swarm));
  if (proxies.services.some(runs)) return [];

  return containers.flatMap(({ name, status, overlays }): Sign[] => {
    const isBehind = (service: Service) =>
      attachmentsOf(service).some(({ Target }) => overlays.some(({ id }) => id === Target));
    const behind = services.filter(isBehind);
    if (behind.length === 0) return [];

    return [
      {
        message: say("The proxy {0} isn't running, and no other proxy runs. The sites behind it don't answer.", name),
        fix: say('Start the container on the manager. If it stops again, read its log.'),
        level: 'failure',
        subject: { ...theSwarm, name },
        evidence: [say('It is a standalone container on the manager, with this status: {0}', status)],
        command: `docker start ${quoteIfNeeded(name)}`,
        serviceIDs: behind.map(({ ID }) => ID),
      },
    ];
  });
}
