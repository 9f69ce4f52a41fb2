import { parseStackPorts } from '../../../formats/ports';
import type { ImageDefinition } from '../../../simulation/daemon/images/definition';
import type { ComposeService } from '../../compose/types';
import { serviceFacts } from '../effective-service';

/** The answer to whether a service listens on a port, judging by its stack file. */
export type Served =
  | { readonly answers: true }
  /** The requested port is the service's published port, but the container listens on `inside`. */
  | { readonly answers: false; readonly inside: number; readonly by: 'publishing' }
  /** The image, or the file's `expose`, lists other ports. */
  | { readonly answers: false; readonly inside: number; readonly by: 'image' | 'exposing' };

export function isServed(service: ComposeService, port: number): Served {
  const { ports = [], expose = [] } = service;
  if (ports.some((mapping) => mapping.target === port)) return { answers: true };
  if (expose.some((exposed) => parseStackPorts(exposed).ports.some(({ target }) => target === port)))
    return { answers: true };
  const known = usualPorts(service);
  const published = ports.find((mapping) => mapping.published === port && mapping.target);
  if (known?.includes(port) || !(known || published || expose.length > 0) || mentions(service, port)) {
    return { answers: true };
  }
  if (published) return { answers: false, inside: published.target!, by: 'publishing' };
  if (known) return { answers: false, inside: known[0]!, by: 'image' };
  return { answers: false, inside: Number.parseInt(expose[0]!, 10), by: 'exposing' };
}

/**
 * Returns all ports that a service's image listens on, or undefined if they are unknown or a setting may change them.
 */
export function usualPorts(service: ComposeService): readonly number[] | undefined {
  const { otherPorts, behaviour, described } = describedImage(service) ?? {};
  return otherPorts && !described?.files && !hasOwnPorts(service)
    ? [...(behaviour?.listens ?? []), ...otherPorts]
    : undefined;
}

/** Returns a service's image, unless it is only assumed. */
export function describedImage(service: ComposeService): ImageDefinition | undefined {
  const { definition } = serviceFacts(service);
  return definition?.unknown || definition?.anyTool ? undefined : definition;
}

/** Matches configuration files, but not data, certificates or scripts, which don't set ports. */
const configurationFile =
  /^\/etc\/(?!localtime|timezone|ssl|passwd|group|hosts)|\.(conf|cnf|ini|ya?ml|toml|properties|json|cfg|hcl)$|\/conf(ig)?(\.d)?\/?$/;
/** Matches arguments that name a configuration file, or that change the server's role or port. */
const configurationArgument =
  /(^|[\s/-])(sentinel|shardsvr|configsvr|config([-_.]?file)?|defaults-file|port)([\s=]|$)|(^|\s)(-c|-f)\s|\S+\.(conf|cnf|ini|ya?ml|toml)(\s|$)/;

/** Returns true if a service's command or configuration files may change its image's ports. */
function hasOwnPorts({ command = [], entrypoint = [], configs = [], volumes = [] }: ComposeService): boolean {
  const files = [...configs, ...volumes].map(({ target, source = '' }) => target ?? `/${source}`);
  return (
    configurationArgument.test([...entrypoint, ...command].join(' ')) ||
    files.some((file) => configurationFile.test(file))
  );
}

/** Returns true if the port number appears in a service's settings, so that the service may listen on it. */
function mentions(
  { command, entrypoint, environment, labels, deploy, healthcheck }: ComposeService,
  port: number,
): boolean {
  const settings = [command, entrypoint, environment, labels, deploy?.labels, healthcheck?.test];
  return new RegExp(`(?<!\\d)${port}(?!\\d)`).test(JSON.stringify(settings));
}
