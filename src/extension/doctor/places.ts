// Finds the `file:line` in the texts of a diagnosis.

import type { Service } from '../../api';
import type { FilePlace } from '../../formats/place';
import { filePlacesIn, placeText } from '../../formats/place';

export interface MountedPlace {
  /** The name of the service whose containers have the file. */
  readonly service: string;
  readonly declaredIn: FilePlace;
}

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
export function splitAtPlaces(
  text: string,
  services: ReadonlyMap<string, Service>,
  subject = '',
): (string | MountedPlace)[] {
  const named = [...(text.match(serviceName) ?? []), subject].flatMap((name) => services.get(name) ?? []);
  const parts: (string | MountedPlace)[] = [];
  let start = 0;

  for (const { place, index, end } of filePlacesIn(text)) {
    const owner = named.find((service) => mountsFile(service, place.path));
    parts.push(text.slice(start, index), owner ? { service: owner.Spec.Name, declaredIn: place } : placeText(place));
    start = end;
  }

  return [...parts, text.slice(start)];
}
