import type { ConnectionsState } from '../live-connections';

const state: ConnectionsState = { status: 'unknown', tried: [], note: '' };

/** Stands in for `LiveConnections` in tests that aren't about connections. */
export const noConnections = { state, showLogged() {}, whenCurrent: async () => state, of: () => [] };
