// Proposes the steps for a route that Traefik drops or can't serve because of its labels.

import type { Service } from '../../api';
import { inLabel } from '../../formats/place';
import type { TraefikLabel, TraefikReference } from '../../formats/proxies/traefik/labels';
import { findTraefikReferences, isEnableLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { stackOf } from '../../observation/observation';
import type { ConnectionStep, Renaming } from '../../problems/fix';
import { shortName } from '../../stack/convert/namespace';
import type { RouterOwner } from '../../stack/fixes/routers';
import { findMeantName, isRenamed, listRouterNames, otherEntryPoints, rankOwners } from '../../stack/fixes/routers';
import type { TriedConnection } from '../connections/connection';
import type { SwarmSpecs } from './swarm-specs';

const labelsOf = ({ Spec }: Service): TraefikLabel[] => readTraefikLabels(Spec.Labels);

export function proposeRouterSteps(swarm: SwarmSpecs, own: Service, connection: TriedConnection): ConnectionStep[] {
  const { service, fault, router = '' } = connection;
  const mayBeIgnored = !fault && connection.kind === 'route' && !labelsOf(own).some(isEnableLabel);
  const enable = { kind: 'add-label', service, name: 'traefik.enable', value: 'true' } as const;

  return [
    ...spellingSteps(swarm, own, connection),
    ...renamingSteps(swarm, own, router),
    ...(mayBeIgnored ? [enable] : []),
  ];
}

const entryPointSetting = /^(?:--entrypoints\.([^.=]+)|TRAEFIK_ENTRYPOINTS_([^_=]+))/i;

/** Corrects the misspelt entry points, middlewares and services that a router names. */
function spellingSteps(
  swarm: SwarmSpecs,
  own: Service,
  { service, router, proxy, fault }: TriedConnection,
): ConnectionStep[] {
  const { Args = [], Env = [] } = swarm.service(proxy)?.Spec.TaskTemplate.ContainerSpec ?? {};
  const all = swarm.services.flatMap(labelsOf);
  const entryPoints = [...Args, ...Env].flatMap((setting) => {
    const [, inFlag, inVariable] = entryPointSetting.exec(setting) ?? [];
    return inFlag ?? inVariable?.toLowerCase() ?? [];
  });

  const knownNames = ({ kind, name }: TraefikReference): string[] => {
    if (kind !== 'entrypoints') return all.flatMap((label) => (label.kind === kind ? label.name : []));
    if (entryPoints.length > 0 || fault?.kind !== 'definition') return entryPoints;

    // The proxy has its entry points in a file, so the copy decides among the names in use and the usual ones.
    const used = all.flatMap(findTraefikReferences).flatMap((other) => (other.kind === kind ? other.name : []));
    return [...used, ...otherEntryPoints.keys()].filter((other) => other !== name);
  };

  const ofRouter = labelsOf(own).filter(({ kind, name }) => kind === 'routers' && name === router);
  return ofRouter.flatMap((label) =>
    findTraefikReferences(label).flatMap((reference): ConnectionStep[] => {
      const from = reference.name;
      const names = knownNames(reference);
      const to = names.includes(from) ? undefined : findMeantName(reference, names);
      return to === undefined ? [] : [{ kind: 'name', service, place: inLabel(label.key), from, to }];
    }),
  );
}

/** Gives a copied router a name of its own. The service that the router is named after keeps it. */
function renamingSteps(swarm: SwarmSpecs, own: Service, from: string): Renaming[] {
  const defines = (service: Service, name: string) => labelsOf(service).some((label) => isRenamed(label, name));
  const owners = swarm.services.filter((service) => defines(service, from));
  if (owners.length < 2 || !owners.includes(own)) return [];

  const copies = rankOwners(owners.map(describeOwner), from).slice(1);

  return copies.flatMap((copy) => {
    const to = listRouterNames(copy, from).find((name) => !swarm.services.some((other) => defines(other, name)));
    return to === undefined ? [] : { kind: 'rename-router', service: copy.fullName, from, to };
  });
}

function describeOwner(service: Service): RouterOwner {
  const stack = stackOf(service);
  return { stack, key: shortName(stack ?? '', service.Spec.Name), fullName: service.Spec.Name };
}
