// A router in the labels of containers is a route that no proxy in swarm mode lists. The map still needs its arrow.
import type { Labels, Service } from '../../api';
import { say } from '../../formats/message';
import { connectionsInSpec } from '../connections/collect';
import type { TriedConnection } from '../connections/connection';
import { fails, notChecked } from '../connections/outcomes';
import { declaresRoutes, mayBeTraefik } from '../connections/roles';
import type { SwarmSpecs } from './swarm-specs';

const containerLabels = ({ Spec }: Service): Labels => Spec.TaskTemplate.ContainerSpec?.Labels ?? {};

export const hasMisplacedLabels = (service: Service): boolean => declaresRoutes(containerLabels(service));

const swarmProvider = /providers[._](?:swarm|docker[._]swarmmode)(?!=false)/i;
const dockerProvider = /providers[._]docker(?!=false)/i;
const swarmMode = /swarmmode(?!=false)/i;

/** Returns true if a Traefik's flags or variables say that it reads the labels of services, and no others. */
function readsOnlyServices({ Spec }: Service): boolean {
  const { Command = [], Args = [], Env = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
  const settings = [...Command, ...Args, ...Env].join(' ');
  return swarmProvider.test(settings) && (swarmMode.test(settings) || !dockerProvider.test(settings));
}

/** Returns the routes in container labels, for the services that have no other route among `tried`. */
export function misplacedRoutes(swarm: SwarmSpecs, tried: readonly TriedConnection[]): TriedConnection[] {
  const routed = new Set(tried.flatMap(({ kind, service }) => (kind === 'route' ? service : [])));
  const unrouted = swarm.services.filter((service) => hasMisplacedLabels(service) && !routed.has(service.Spec.Name));
  if (unrouted.length === 0) return [];

  const proxies = swarm.services.filter(mayBeTraefik);
  const isSure = proxies.length > 0 && proxies.every(readsOnlyServices);

  return unrouted.flatMap((service) => {
    const { Name, Labels } = service.Spec;
    const cause = say(
      'The labels of {0} are on its containers, but in a swarm, Traefik reads those of the service.',
      Name,
    );
    const fix = say('Move the labels of {0} to "deploy.labels".', Name);
    const outcome = isSure ? fails('misplaced-labels', cause, fix) : { ...notChecked(cause, 'misplaced-labels'), fix };
    const proxy = proxies.find((one) => proxies.length === 1 || swarm.sharedNetworks(one, service).length > 0);

    const moved = { ...service, Spec: { ...service.Spec, Labels: { ...containerLabels(service), ...Labels } } };
    const routes = connectionsInSpec(moved, swarm.names).filter(({ kind }) => kind === 'route');
    return routes.map((route) => ({ ...route, ...outcome, proxy: proxy?.Spec.Name, leadsTo: [Name] }));
  });
}
