// Corrects the names in Traefik's routers, for the rules' fixes and for the repairs of a trial.
import { compareNatural } from '../../formats/natural';
import type { TraefikKey, TraefikReference } from '../../formats/proxies/traefik/labels';
import { findTraefikReferences, parseTraefikKey, readTraefikPairs } from '../../formats/proxies/traefik/labels';
import { nearName } from '../project/proxy-networks';
import { readPairs } from '../proxies/pairs';
import type { Path } from '../yaml/values';
import { isMap } from '../yaml/values';
import type { YamlEditor } from './yaml/editor';

/** Guides call the entry points of the ports 80 and 443 by either name. */
export const otherEntryPoints: ReadonlyMap<string, string> = new Map([
  ['http', 'web'],
  ['web', 'http'],
  ['https', 'websecure'],
  ['websecure', 'https'],
]);

/** Returns the known name that a wrong reference probably means. */
export function findMeantName({ kind, name }: TraefikReference, known: readonly string[]): string | undefined {
  const synonym = kind === 'entrypoints' ? otherEntryPoints.get(name) : undefined;
  return known.find((other) => other === synonym) ?? nearName(name, known);
}

export interface RouterOwner {
  readonly stack: string | undefined;
  /** The service's key in its stack. */
  readonly key: string;
  readonly fullName: string;
}

/** Sorts the services that define one router. The first keeps the name, because the router is named after it. */
export function rankOwners<Owner extends RouterOwner>(owners: readonly Owner[], router: string): Owner[] {
  const claim = ({ key, stack = '.' }: Owner) => Number(router.includes(key)) + Number(router.includes(stack));
  return owners.toSorted((a, b) => claim(b) - claim(a) || compareNatural(a.fullName, b.fullName));
}

/** Lists the names that a copied router may get, the best one first. */
export const listRouterNames = ({ key, fullName }: RouterOwner, from: string): string[] =>
  [key, fullName, `${fullName}-${from}`].map((name) => name.replaceAll('.', '-'));

/** Traefik's service of the same name was copied too, and would spread requests over both owners. */
export const isRenamed = ({ kind, name }: TraefikKey, from: string): boolean =>
  (kind === 'routers' || kind === 'services') && name === from;

interface NewName {
  readonly from: string;
  readonly to: string;
}

/** Returns a service's labels after a renaming, in the same order. */
export function renameRouter<Label extends { readonly key: string; readonly value: string }>(
  labels: readonly Label[],
  { from, to }: NewName,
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

export function renameRouterIn(yaml: YamlEditor, labels: Path, name: NewName): void {
  const before = readPairs(yaml.get(labels), labels);

  for (const [index, { key, value, path }] of renameRouter(before, name).entries()) {
    const hasNewValue = value !== before[index]?.value;
    if (isMap(yaml.get(labels))) {
      if (hasNewValue) yaml.set(path, value);
      yaml.move(path, [...labels, key]);
    } else if (hasNewValue || key !== before[index]?.key) yaml.set(path, `${key}=${value}`);
  }
}
