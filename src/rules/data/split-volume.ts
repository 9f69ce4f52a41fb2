import { say } from '../../formats/message';
import { isGlobal, isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { aboutService, shortList } from '../../observation/swarm-problem';
import { findCommonVolumes } from '../../stack/data/common-volumes';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm, Sign, SwarmScope } from '../in-swarm';
import { knownDemandOf, locateMount, nodeSpreadOf, programOf } from './service-data';

export const splitVolume: Cause = {
  code: 'split-volume',
  inFiles: checkCommonVolumes,
  page: {
    title: 'Services that share a volume may run on different nodes',
    what: 'One service doesn’t find the files that another has written, such as the uploads that it should process.',
    rule: 'Each node has its own volume of that name. The scheduler doesn’t keep the services of a volume together.',
    details: [
      'Global services and the members of a database cluster are left out, because they are meant to have a volume on each node.',
      'If the services already run apart, first copy the files to one node.',
    ],
    sample:
      'The services shop_web, shop_worker mount the volume shop_uploads on different nodes, so they don’t see each other’s files.',
    fix: 'Give all services of the volume the same constraint, which only one node meets. Or use storage that all nodes share.',
    example: 'deploy:\n  placement: {constraints: [node.labels.uploads == true]}',
    manual: 'doctor.md#problems',
  },
  inReport: findSplitVolumes,
};

/** Reports each local volume whose services may run on different nodes. A global service is meant to have one on each. */
function checkCommonVolumes({ view, cluster }: FileFacts, report: Report): void {
  const uses = [...view.services].flatMap(([service, settings]) => {
    const demand = settings.volumes?.length && !settings.deploy?.mode?.startsWith('global') && knownDemandOf(settings);
    if (!demand) return [];

    const container = programOf(settings);
    const mounts = (settings.volumes ?? []).flatMap(
      (mount) => locateMount(view, service, mount, container, cluster) ?? [],
    );
    return mounts.map((located) => ({ ...located, service, container, demand }));
  });

  for (const [, same] of findCommonVolumes(uses, cluster?.volumes, view.sources?.images)) {
    const last = same.at(-1);
    const nodes = nodeSpreadOf(
      same.map(({ demand }) => demand),
      cluster?.nodes,
    );
    if (!last || nodes === 'one') continue;

    const message = say(
      'The services {0} mount "{1}", but may run on different nodes, where they don’t see each other’s files. Constrain them to the same node.',
      shortList(same.map(({ service }) => `"${service}"`)),
      last.source,
    );
    report.add(last.view, last.path, nodes === 'perhaps' ? 'note' : 'warning', message);
  }
}

/** Returns the volumes of the `services` whose users, in any stack, run on different nodes. */
function findSplitVolumes(swarm: ExaminedSwarm, { services }: SwarmScope): Sign[] {
  const uses = (swarm.services ?? []).flatMap((owner) => {
    const running = isGlobal(owner) ? [] : (tasksByService(swarm).get(owner.ID)?.filter(isRunning) ?? []);

    return running.flatMap((task) => {
      const container = task.Spec.ContainerSpec ?? {};
      return (container.Mounts ?? []).map((mount) => ({ service: owner.Spec.Name, owner, container, mount, task }));
    });
  });

  return findCommonVolumes(uses, swarm.volumes).flatMap(([volume, same]): Sign[] => {
    const owners = [...new Set(same.map(({ owner }) => owner))];
    const subject = owners.find((owner) => services.includes(owner));
    const byNode = Map.groupBy(same, ({ task }) => nodeNameOf(swarm, task));
    if (!subject || byNode.size < 2) return [];

    const listServices = (some: typeof same) => shortList(some.map(({ service }) => service).sort());
    const evidence = [...byNode].slice(0, 3).map(([node, there]) => say('{0} on {1}', listServices(there), node));
    return [
      {
        message: say(
          'The services {0} mount the volume {1} on different nodes, so they don’t see each other’s files.',
          listServices(same),
          volume,
        ),
        fix: say(
          'Copy the files to one node, and constrain all these services to it. Or use storage that all nodes share.',
        ),
        level: 'warning',
        subject: aboutService(subject),
        evidence,
        serviceIDs: owners.map(({ ID }) => ID),
      },
    ];
  });
}
