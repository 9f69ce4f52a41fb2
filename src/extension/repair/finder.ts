// Lets the topology search for repairs without loading the code of stack files.
import type { FindRepair } from '../../views/connections/repair-offers';
import type { App } from '../app';

export const repairFinders = new WeakMap<App, FindRepair>();
