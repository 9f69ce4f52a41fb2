// Tries a route of nginx-proxy.

import type { Service } from '../../api';
import { say } from '../../formats/message';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { noProxy } from '../../rules/routes/no-proxy';
import type { Connection, Outcome } from './connection';
import type { CopyView } from './copy-view';
import { judgeNodes } from './local-routes';
import { bestOf, fails, noTaskOutcome, notChecked, worstOf } from './outcomes';
import { tryServer } from './try-server';
import { listVirtualHostProxies, readVariable } from './variable-routes';

const defaultPort = 80;

export function tryVariableRoute(copy: CopyView, { service }: Connection): Outcome {
  const site = copy.service(service);
  const outcomes = listVirtualHostProxies(copy).map((proxy) => ({
    ...tryBehind(copy, proxy, site),
    proxy: proxy.Spec.Name,
  }));
  const unserved = notChecked(say('No nginx-proxy runs in this swarm.'), noProxy.code, 'add-stack');

  return { ...(bestOf(outcomes) ?? unserved), leadsTo: [service] };
}

function tryBehind(copy: CopyView, proxy: Service, site: Service): Outcome {
  const { Name } = site.Spec;
  const [task] = copy.tasksOf(proxy.Spec.Name);
  if (!task) return noTaskOutcome(proxy.Spec.Name);

  if (!copy.sharesNetwork(proxy, site)) {
    const cause = say('The proxy {0} shares no network with {1}, so it can’t reach it.', task.service, Name);
    const fix = say('Add one of the networks of {0} to {1}.', task.service, Name);
    return fails(noSharedNetwork.code, cause, fix, { service: Name });
  }

  const port = Number(readVariable(site, 'VIRTUAL_PORT')) || findExposedPort(copy, Name);
  const named = readVariable(site, 'VIRTUAL_PROTO') ?? 'http';
  const protocol = named === 'http' || named === 'https' ? named : 'tcp';
  return worstOf([judgeNodes(copy, proxy, site), tryServer(copy, task, { host: Name, port, protocol })]);
}

/** The proxy takes an image's only port, and otherwise 80. Returns undefined if the image is unknown. */
function findExposedPort(copy: CopyView, service: string): number | undefined {
  const container = copy.tasksOf(service)[0]?.container;
  if (!container || container.definition.unknown) return undefined;

  const [only, another] = Object.keys(container.config.ExposedPorts ?? {});
  return only !== undefined && another === undefined ? Number.parseInt(only, 10) : defaultPort;
}
