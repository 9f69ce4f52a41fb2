import type { QueryHandler } from './query';
import { failedOutcome, localOutcome, noRouteReason } from './query';

/** With an ndots option, an unknown single-label name gets an empty answer and isn't forwarded (DISC-19). */
const ndots: QueryHandler = (query) => {
  if (query.type !== 'A' && query.type !== 'AAAA') return undefined;
  if (!query.context.conf.ndotsSet || query.name.includes('.')) return undefined;
  query.trace?.note(() => ({
    hop: 'forward',
    servers: [],
    outcome: 'skipped',
    why: 'ndots is set: single labels are not forwarded',
  }));
  return localOutcome([]);
};

/** A sandbox without external access forwards nothing (DISC-29). */
const internalOnlyPolicy: QueryHandler = (query) => {
  const { profile, internalOnly } = query.context;
  if (!internalOnly || profile.internalOnlyForwards) return undefined;
  query.trace?.note(() => ({
    hop: 'forward',
    servers: [],
    outcome: 'skipped',
    why: noRouteReason(query.context),
  }));
  return failedOutcome(profile.noUpstreamAnswer);
};

/**
 * Decides whether a query may be forwarded. Engine 20.10 checks for external access before it checks ndots (DISC-19).
 */
export const checkForwardingPolicy: QueryHandler = (query) =>
  query.context.profile.internalOnlyForwards
    ? (ndots(query) ?? internalOnlyPolicy(query))
    : (internalOnlyPolicy(query) ?? ndots(query));
