import { noTask } from '../../rules/connections/no-task';
import type { ChangedConnection } from '../connections/map/change-map';
import { changeMap, markChanges } from '../connections/map/change-map';
import type { ConnectionMap } from '../connections/map/connection-map';
import type { Plan } from '../plan/plan';

/** Returns the part of the map that plans touch, or undefined if they change no connection. */
export function touchedMap(plans: readonly Pick<Plan, 'compared'>[]): ConnectionMap<ChangedConnection> | undefined {
  const compared = plans.flatMap((plan) => plan.compared ?? []);
  const services = compared.flatMap((part) => part.services);

  const map = changeMap(compared.flatMap(markChanges).map(withLostTask), services);
  return map.arrows.length > 0 ? map : undefined;
}

/** A connection that worked is also lost if one of its ends no longer runs, as when a proxy can't start. */
function withLostTask(connection: ChangedConnection): ChangedConnection {
  const { change, before, code } = connection;
  return !change && before === 'works' && code === noTask.code ? { ...connection, change: 'lost' } : connection;
}
