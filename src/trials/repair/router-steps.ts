// Proposes the steps for a route that Traefik drops or can't serve because of its labels.

import type { Service } from '../../api';
import { stackOf } from '../../diagnosis/observation';
import { compareNatural } from '../../formats/natural';
import { inLabel } from '../../formats/place';
import type { TraefikKey, TraefikLabel, TraefikReference } from '../../formats/proxies/traefik/labels';
import {
  findTraefikReferences,
  isEnableLabel,
  parseTraefikKey,
  readTraefikLabels,
  readTraefikPairs,
} from '../../formats/proxies/traefik/labels';
import { shortName } from '../../stack/convert/namespace';
import { nearName } from '../../stack/project/proxy-networks';
import type { TriedConnection } from '../connections/connection';
import type { Renaming, RepairStep } from './steps';
import type { SwarmSpecs } from './swarm-specs';

const labelsOf = ({ Spec }: Service): TraefikLabel[] => readTraefikLabels(Spec.Labels);
const keyOf = (service: Service): string => shortName(stackOf(service) ?? '', service.Spec.Name);

export function proposeRouterSteps(swarm: SwarmSpecs, own: Service, connection: TriedConnection): RepairStep[] {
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
/** Guides call the entry points of the ports 80 and 443 by either name. */
const otherEntryPoints = new Map([
  ['http', 'web'],
  ['web', 'http'],
  ['https', 'websecure'],
  ['websecure', 'https'],
]);

/** Corrects the misspelt entry points, middlewares and services that a router names. */
function spellingSteps(
  swarm: SwarmSpecs,
  own: Service,
  { service, router, proxy, fault }: TriedConnection,
): RepairStep[] {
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
    findTraefikReferences(label).flatMap((reference): RepairStep[] => {
      const from = reference.name;
      const names = knownNames(reference);
      const synonym = names.find((name) => reference.kind === 'entrypoints' && name === otherEntryPoints.get(from));
      const to = names.includes(from) ? undefined : (synonym ?? nearName(from, names));
      return to === undefined ? [] : [{ kind: 'name', service, place: inLabel(label.key), from, to }];
    }),
  );
}

/** Gives a copied router a name of its own. The service that the router is named after keeps it. */
function renamingSteps(swarm: SwarmSpecs, own: Service, from: string): Renaming[] {
  const defines = (service: Service, name: string) => labelsOf(service).some((label) => isRenamed(label, name));
  const owners = swarm.services.filter((service) => defines(service, from));
  if (owners.length < 2 || !owners.includes(own)) return [];

  const claim = (service: Service) =>
    Number(from.includes(keyOf(service))) + Number(from.includes(stackOf(service) ?? '.'));
  const copies = owners.toSorted((a, b) => claim(b) - claim(a) || compareNatural(a.Spec.Name, b.Spec.Name)).slice(1);

  return copies.flatMap((copy) => {
    const service = copy.Spec.Name;
    const names = [keyOf(copy), service, `${service}-${from}`].map((name) => name.replaceAll('.', '-'));
    const to = names.find((name) => !swarm.services.some((other) => defines(other, name)));
    return to === undefined ? [] : { kind: 'rename-router', service, from, to };
  });
}

/** Traefik's service of the same name was copied too, and would spread requests over both owners. */
const isRenamed = ({ kind, name }: TraefikKey, from: string): boolean =>
  (kind === 'routers' || kind === 'services') && name === from;

/** Returns a service's labels after a renaming, in the same order. */
export function renameRouter<Label extends { readonly key: string; readonly value: string }>(
  labels: readonly Label[],
  { from, to }: Renaming,
): Label[] {
  const hasService = readTraefikPairs(labels).some(({ kind, name }) => kind === 'services' && name === from);

  return labels.map((label) => {
    const parts = parseTraefikKey(label.key);
    if (!parts) return label;

    const key = isRenamed(parts, from) ? label.key.split('.').with(3, to).join('.') : label.key;
    const namesService = findTraefikReferences({ ...parts, value: label.value }).some(
      ({ kind, name, provider }) => kind === 'services' && name === from && provider !== 'file',
    );
    return { ...label, key, value: hasService && namesService ? label.value.replace(from, to) : label.value };
  });
}
