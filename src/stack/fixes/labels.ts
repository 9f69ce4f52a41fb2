// Edits of labels and variables, which a file writes either as a mapping or as a list of `key=value`.
import type { TraefikKey, TraefikLabel } from '../../formats/proxies/traefik/labels';
import { isTraefikKey } from '../../formats/proxies/traefik/labels';
import type { Fix } from '../../problems/fix';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { hasUnknownPart } from '../compose/unknown';
import { readPairs } from '../proxies/pairs';
import type { Path } from '../yaml/values';
import { isMap } from '../yaml/values';
import { editFix } from './fix';
import type { YamlEditor } from './yaml/editor';

const labelOfOtherProxy = /^(?:caddy(?:_\d+)?(?:\.|$)|com\.df\.)/i;

/** Returns true for a label from which a proxy takes its routes. */
export const isRouteLabel = (name: string): boolean => isTraefikKey(name) || labelOfOtherProxy.test(name);

/** Adds or replaces a pair, in the form that the others have. */
export function setPair(yaml: YamlEditor, path: Path, key: string, value: string, from?: Path): void {
  const pairs = yaml.get(path);
  const old = readPairs(pairs, path).findLast((pair) => pair.key === key);

  if (isMap(pairs)) yaml.set([...path, key], value, from);
  else if (old) yaml.set(old.path, `${key}=${value}`);
  else yaml.append(path, `${key}=${value}`, from);
}

export function labelFix(view: StackView, labels: Path, key: string, value: string): Fix {
  const title = say('Add the label {0} to {1}', `${key}=${value}`, String(labels[1]));
  // The loaded labels have their variables filled in, and a placeholder for an unset one.
  return editFix(
    view.sourceOf(labels),
    title,
    (yaml) => hasUnknownPart(`${key}${value}`) || setPair(yaml, labels, key, value),
  );
}

/** Returns the key of the label that gives a router's service its port. Traefik 1 has no such key. */
export function namePortLabel(labels: readonly TraefikLabel[], { protocol, name }: TraefikKey): string | undefined {
  const own = labels.filter((label) => label.protocol === protocol);
  const chosen = own.find((label) => label.kind === 'routers' && label.name === name && label.option === 'service');
  const service = chosen?.value ?? own.find(({ kind }) => kind === 'services')?.name ?? name;
  return protocol && `traefik.${protocol}.services.${service.includes('@') ? name : service}.loadbalancer.server.port`;
}

/** Moves the labels that declare routes from a service's containers to `deploy.labels`. Other labels stay. */
export function moveRouteLabels(yaml: YamlEditor, service: Path): void {
  const from = [...service, 'labels'];
  const to = [...service, 'deploy', 'labels'];
  const all = readPairs(yaml.get(from), from);
  const moving = all.filter(({ key }) => isRouteLabel(key));
  if (moving.length === 0) return;

  const isWhole = moving.length === all.length;
  if (isWhole && yaml.get(to) === undefined) {
    yaml.move(from, to);
    return;
  }

  if (!yaml.get(to) && isMap(yaml.get(from))) yaml.set(to, {});
  const present = new Set(readPairs(yaml.get(to), to).map(({ key }) => key));
  for (const { key, value, path } of moving) if (!present.has(key)) setPair(yaml, to, key, value, path);

  for (const path of isWhole ? [from] : moving.map((pair) => pair.path).reverse()) yaml.remove(path);
}
