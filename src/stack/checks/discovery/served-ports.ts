import { Catalogue } from '../../../daemon/images/catalogue';
import type { ImageDefinition } from '../../../daemon/images/definition';
import { parseStackPorts } from '../../../formats/ports';
import { parseReference } from '../../../formats/reference';
import type { ComposeService } from '../../compose/types';

const catalogue = new Catalogue();
const images = new Map<string, ImageDefinition | undefined>();

/** Several rules ask about each service, and the catalogue builds its answer each time. */
function findImage(repository: string, tag?: string): ImageDefinition | undefined {
  const key = `${repository}:${tag}`;
  if (images.size > 500) images.clear();
  if (!images.has(key)) images.set(key, catalogue.find(repository, tag));
  return images.get(key);
}

/** Whether a service answers on a port, as far as its file tells. */
export type Served =
  | { readonly answers: true }
  /** Outside it is this port, inside another. */
  | { readonly answers: false; readonly inside: number; readonly by: 'publishing' }
  /** The image answers elsewhere, or the file names its ports. */
  | { readonly answers: false; readonly inside: number; readonly by: 'image' | 'exposing' };

export function isServed(service: ComposeService, port: number): Served {
  const { ports = [], expose = [] } = service;
  if (ports.some((one) => one.target === port)) return { answers: true };
  if (expose.some((one) => parseStackPorts(one).ports.some(({ target }) => target === port))) return { answers: true };
  const known = usualPorts(service);
  const published = ports.find((one) => one.published === port && one.target);
  if (known?.includes(port) || !(known || published || expose.length > 0) || mentions(service, port)) {
    return { answers: true };
  }
  if (published) return { answers: false, inside: published.target!, by: 'publishing' };
  if (known) return { answers: false, inside: known[0]!, by: 'image' };
  return { answers: false, inside: Number.parseInt(expose[0]!, 10), by: 'exposing' };
}

/** All ports of an image that answers nowhere else; undefined where a setting may move them, or nothing is known. */
export function usualPorts(service: ComposeService): readonly number[] | undefined {
  const { otherPorts, behaviour } = describedImage(service) ?? {};
  return otherPorts && !hasOwnPorts(service) ? [...(behaviour?.listens ?? []), ...otherPorts] : undefined;
}

/** The description of a service's image. */
export function describedImage({ image = '' }: ComposeService): ImageDefinition | undefined {
  try {
    const { repository, tag } = parseReference(image);
    return findImage(repository, tag);
  } catch {
    return undefined;
  }
}

/** Files that servers are configured by; data, certificates and scripts say nothing of ports. */
const configuration =
  /^\/etc\/(?!localtime|timezone|ssl|passwd|group|hosts)|\.(conf|cnf|ini|ya?ml|toml|properties|json|cfg|hcl)$|\/conf(ig)?(\.d)?\/?$/;
/** Arguments that name a configuration, or make another kind of server of a program. */
const role =
  /(^|[\s/-])(sentinel|shardsvr|configsvr|config([-_.]?file)?|defaults-file|port)([\s=]|$)|(^|\s)(-c|-f)\s|\S+\.(conf|cnf|ini|ya?ml|toml)(\s|$)/;

/** Whether a command line or a configuration may move the ports of an image. */
function hasOwnPorts({ command = [], entrypoint = [], configs = [], volumes = [] }: ComposeService): boolean {
  const files = [...configs, ...volumes].map(({ target, source = '' }) => target ?? `/${source}`);
  return role.test([...entrypoint, ...command].join(' ')) || files.some((file) => configuration.test(file));
}

/** The number stands somewhere in what the service is told: it may well be the port that it listens on. */
function mentions(
  { command, entrypoint, environment, labels, deploy, healthcheck }: ComposeService,
  port: number,
): boolean {
  const told = [command, entrypoint, environment, labels, deploy?.labels, healthcheck?.test];
  return new RegExp(`(?<!\\d)${port}(?!\\d)`).test(JSON.stringify(told));
}
