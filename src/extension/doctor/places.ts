// Finds the `file:line` in the texts of a diagnosis.
import type { Service } from '../../api';

export interface Place {
  /** The name of the service whose containers have the file. */
  readonly service: string;
  /** The path in the container, with the line. */
  readonly declaredAt: string;
}

const fileAndLine = /(?<![\w:/.-])(\/[^\s:()[\]"']+:\d+)/;
const serviceName = /[\w-]+/g;

/** Returns true if a file comes from one of a service's configs or bind mounts, and so from the user. */
function mountsFile({ Spec }: Service, path: string): boolean {
  const { Configs = [], Mounts = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
  const folders = Mounts.filter(({ Type }) => Type === 'bind').map(({ Target = '' }) => Target.replace(/\/?$/, '/'));

  return (
    Configs.some(({ File }) => File?.Name === path || `/${File?.Name}` === path) ||
    folders.some((folder) => `${path}/`.startsWith(folder))
  );
}

/**
 * Splits a text at the places that the editor can open. A file belongs to the first service in the text that mounts it,
 * or else to `subject`.
 */
export function splitAtPlaces(text: string, services: ReadonlyMap<string, Service>, subject = ''): (string | Place)[] {
  return text.split(fileAndLine).map((part, index) => {
    if (index % 2 === 0) return part;

    const path = part.slice(0, part.lastIndexOf(':'));
    const owner = [...(text.match(serviceName) ?? []), subject]
      .flatMap((name) => services.get(name) ?? [])
      .find((service) => mountsFile(service, path));
    return owner ? { service: owner.Spec.Name, declaredAt: part } : part;
  });
}
