import { addressOfReverse, isReverseName } from '../address';
import type { QueryHandler } from './query';
import { failedOutcome, localOutcome, localTtl } from './query';

const longestLabel = 63;

/**
 * Answers a PTR query for an address on one of the container's networks with `<container>.<network>.` (DISC-15,
 * DISC-56).
 */
export const answerReverseQuery: QueryHandler = (query) => {
  if (query.type !== 'PTR') return undefined;
  const { profile, networks } = query.context;
  if (!isReverseName(query.question)) return profile.silentOnForeignPtr ? failedOutcome('silence') : undefined;
  const address = addressOfReverse(query.question);
  if (address === undefined) return undefined;
  for (const network of networks) {
    const pointer = network.records?.reverse(address);
    if (!pointer) {
      query.trace?.note(() => ({
        hop: 'network',
        network: network.name,
        name: address,
        hit: false,
        why: 'no container has it',
      }));
      continue;
    }
    const data = `${pointer.name}.${network.name}.`;
    query.trace?.note(() => ({ hop: 'network', network: network.name, name: address, hit: true }));
    query.trace?.note(() => ({
      hop: 'record',
      network: network.name,
      name: address,
      kind: 'pointer',
      records: [
        {
          address: data,
          owner: pointer.owner,
          learnedFrom: query.context.nodeName(pointer.learnedFrom),
          since: query.context.timestamp(pointer.since),
        },
      ],
    }));
    // A label longer than 63 bytes can't be encoded (DISC-15, DISC-17).
    if (data.split('.').some((label) => label.length > longestLabel)) return failedOutcome(profile.noUpstreamAnswer);
    return localOutcome([{ name: query.question, type: 'PTR', ttl: localTtl, data }]);
  }
  return undefined;
};
