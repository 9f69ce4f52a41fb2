// The connections of a plan.

import type { ComparedConnections } from '../connections/compare';
import type { MapService } from '../connections/map/connection-map';

export interface PlannedConnections extends ComparedConnections {
  readonly services: readonly MapService[];
}
