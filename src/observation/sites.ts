// Reads the host names that a service's spec asks of a proxy.
import type { ServiceSpec } from '../api';
import { isRuleLabel, readTraefikLabels } from '../formats/proxies/traefik/labels';
import { callsIn } from '../formats/proxies/traefik/rules';

const siteVariable = /^VIRTUAL_HOST=/;
const caddyLabel = /^caddy(?:_\d+)?$/;
const separators = /[\s,]+/;

/** Returns the host names under which a proxy offers a service, each with its paths. */
export function listSites({ Labels = {}, TaskTemplate: { ContainerSpec } }: ServiceSpec): string[] {
  const rules = readTraefikLabels({ ...ContainerSpec?.Labels, ...Labels }).filter(isRuleLabel);
  const ofTraefik = rules.flatMap(({ value }) => {
    const valuesOf = (start: string) =>
      callsIn(value).flatMap(({ name, values }) => (name.toLowerCase().startsWith(start) ? values : []));
    const hosts = valuesOf('host').filter((host) => host !== '*');
    return hosts.map((host) => host.toLowerCase() + valuesOf('path').join(' '));
  });

  const lists = [
    ...(ContainerSpec?.Env ?? [])
      .filter((pair) => siteVariable.test(pair))
      .map((pair) => pair.replace(siteVariable, '')),
    ...Object.entries(Labels).flatMap(([key, value]) => (caddyLabel.test(key) ? value : [])),
  ];
  return [...ofTraefik, ...lists.flatMap((list) => list.toLowerCase().split(separators)).filter(Boolean)];
}
