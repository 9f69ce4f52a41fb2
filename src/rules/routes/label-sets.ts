import { isEnableLabel, readTraefikPairs } from '../../formats/proxies/traefik/labels';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Pair, TraefikPair } from '../../stack/proxies/pairs';
import { labelSetsOf } from '../../stack/proxies/pairs';
import type { Readers } from '../../stack/proxies/traefik-setup';
import { readersOf } from '../../stack/proxies/traefik-setup';
import type { FileFacts } from '../in-files';

/** The labels of a service or of its containers, with the Traefiks that may read them. */
export interface LabelSet {
  readonly labels: readonly Pair[];
  readonly readers: Readers;
}

const switchesOff = (label: TraefikPair): boolean => isEnableLabel(label) && label.value.toLowerCase() === 'false';

/** Leaves out the sets that tell Traefik to skip them. */
export const listLabelSets = memoizeByObject(({ view, traefiks }: FileFacts) =>
  view.services.flatMap(([name, service]): LabelSet[] => {
    if (!service.labels && !service.deploy?.labels) return [];

    const readers = readersOf(view, service, traefiks);
    return labelSetsOf(view, name)
      .filter((labels) => labels.length > 0 && !readTraefikPairs(labels).some(switchesOff))
      .map((labels) => ({ labels, readers }));
  }),
);
