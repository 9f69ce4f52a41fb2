import type { MapOffer } from '../../views/topology/host';
import type { App } from '../app';

const offers = new WeakMap<App, MapOffer | undefined>();
const listeners = new Set<() => void>();

/** Shows an offer on the map, also if the topology opens later. `undefined` removes it. */
export function offerOnMap(app: App, offer: MapOffer | undefined): void {
  offers.set(app, offer);
  for (const listener of listeners) listener();
}

export const mapOfferOf = (app: App): MapOffer | undefined => offers.get(app);

export function onDidChangeMapOffer(listener: () => void): { dispose(): void } {
  listeners.add(listener);
  return { dispose: () => listeners.delete(listener) };
}
