import type { ValueReader } from '../../../stack/yaml/reader';
import type { Expectation } from './scenario';
import { nodeStates } from './scenario';

const states = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
] as const;

const readCause = (item: ValueReader) => item.at('cause').isPresent && { cause: item.at('cause').text() };

/** The parser for each kind of expectation, by its key. */
const kinds: Readonly<Record<string, (value: ValueReader) => Expectation[]>> = {
  running: (value) =>
    value
      .entries()
      .map(([service, amount]) => ({ check: 'running', service, amount: amount.amount(), place: amount.place })),
  nodes: (value) =>
    value
      .entries()
      .map(([service, amount]) => ({ check: 'nodes', service, amount: amount.amount(), place: amount.place })),
  pending: (value) => {
    if (!value.isMap) return [{ check: 'pending', amount: value.amount(), place: value.place }];
    return value
      .entries()
      .map(([service, amount]) => ({ check: 'pending', service, amount: amount.amount(), place: amount.place }));
  },
  update: (value) =>
    value
      .entries()
      .map(([service, state]) => ({ check: 'update', service, state: state.oneOf(...states), place: state.place })),
  resolves: (value) =>
    value.items().map((item) => {
      item.entries('from', 'name', 'to', 'addresses', 'cause');
      const to = item.at('to');
      const addresses = item.at('addresses');
      return {
        check: 'resolves',
        from: item.at('from').text(),
        name: item.at('name').text(),
        ...(to.isPresent ? { to: to.text() } : {}),
        ...(addresses.isPresent ? { addresses: addresses.amount() } : {}),
        ...readCause(item),
        place: item.place,
      };
    }),
  request: (value) =>
    value.items().map((item) => {
      if (!item.isMap) return { check: 'request', url: item.text(), place: item.place };
      item.entries('from', 'url', 'status', 'fails', 'idle', 'cause');
      const from = item.at('from');
      const status = item.at('status');
      return {
        check: 'request',
        url: item.at('url').text(),
        ...(from.isPresent ? { from: from.text() } : {}),
        ...(status.isPresent ? { status: status.whole(100) } : {}),
        ...(item.at('fails').flag() && { fails: true }),
        ...(item.at('idle').isPresent && { idle: item.at('idle').duration() }),
        ...readCause(item),
        place: item.place,
      };
    }),
  uses: (value) =>
    value
      .entries()
      .flatMap(([service, used]) =>
        used.items().map((item) => ({ check: 'uses', service, name: item.text(), place: item.place }) as const),
      ),
  node: (value) =>
    value
      .entries()
      .flatMap(([node, states]) =>
        states
          .items()
          .map((item) => ({ check: 'node', node, state: item.oneOf(...nodeStates), place: item.place }) as const),
      ),
  quorum: (value) => [{ check: 'quorum', has: value.flag(), place: value.place }],
};

/** Parses a mapping of expectations, or a list of such mappings. */
export function readExpectations(value: ValueReader): Expectation[] {
  return value
    .items()
    .flatMap((item) => item.entries(...Object.keys(kinds)).flatMap(([key, field]) => kinds[key]!(field)));
}
