import type { Plan } from '../plan/plan';
import type { ChangedConnection } from './change-map';
import { changeMap, markChanges } from './change-map';
import type { ConnectionMap } from './connection-map';

/** Returns the part of the map that plans touch, or undefined if they change no connection. */
export function touchedMap(plans: readonly Pick<Plan, 'compared'>[]): ConnectionMap<ChangedConnection> | undefined {
  const compared = plans.flatMap((plan) => plan.compared ?? []);
  const services = compared.flatMap((part) => part.services);

  const map = changeMap(compared.flatMap(markChanges), services);
  return map.arrows.length > 0 ? map : undefined;
}
