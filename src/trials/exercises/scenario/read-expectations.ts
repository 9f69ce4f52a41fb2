// What a scenario or a lesson can expect of a swarm.
import * as z from 'zod/mini';
import type { DocumentReader } from '../../../stack/yaml/reader';
import { itemsAt } from '../../../stack/yaml/reader';
import {
  byName,
  converted,
  documented,
  duration,
  flag,
  mapping,
  oneOf,
  oneOrMany,
  optional,
  text,
  textOr,
  wholeNumber,
} from '../../../stack/yaml/shapes';
import type { Path } from '../../../stack/yaml/values';
import type { Amount, Expectation } from './scenario';
import { nodeStates, objectKinds } from './scenario';

const amountPattern = /^(>=|<=|>|<|=)?\s*(\d+)$/;
const notAmount = 'must be a number, or one with >=, <=, > or < before it';

const amount = documented(
  converted(textOr(notAmount), (written, refuse): Amount => {
    const [, relation = '=', number] = amountPattern.exec(written.trim()) ?? [];
    if (number === undefined) return refuse(notAmount);
    return { relation: relation as Amount['relation'], number: Number(number) };
  }),
  { id: 'amount', description: 'A number, or one with >=, <=, > or < before it.', pattern: amountPattern.source },
);

const cause = optional(documented(text, { id: 'cause', description: 'A trouble that the trace must show.' }));

const updateState = oneOf([
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
]);

const lookup = mapping({
  from: documented(text, { description: 'Service or container that asks.' }),
  name: text,
  to: optional(text, 'A service, an address, or "nothing".'),
  addresses: optional(amount, 'Number of addresses in the answer.'),
  cause,
});

const request = z.union([
  mapping({
    from: optional(
      text,
      'Service or container that sends the request. Without it, the request comes from outside the swarm.',
    ),
    url: text,
    status: optional(wholeNumber(100)),
    fails: optional(flag, 'The request gets no answer.'),
    idle: optional(duration, 'Time for which the connection was silent before the request.'),
    cause,
  }),
  converted(text, (url) => ({ url })),
]);

const names = z.optional(oneOrMany(text));
const objects = mapping({ container: names, image: names, network: names, volume: names });

/** A key without a value is a mistake here, because a test would pass without having looked. */
const expected = <Of extends z.ZodMiniType>(shape: Of, description: string) =>
  documented(z.optional(shape), { description });

const kinds = mapping({
  running: expected(byName(amount), 'Services with the number of tasks that run.'),
  nodes: expected(byName(amount), 'Services with the number of nodes that their tasks run on.'),
  pending: expected(
    z.union([converted(byName(amount), (each) => ({ each })), converted(amount, (all) => ({ all }))]),
    'Tasks that wait for a node: of all services, or of each.',
  ),
  update: expected(byName(updateState), 'Services with the state of their last update.'),
  resolves: expected(oneOrMany(lookup), 'Names that must resolve, from every task of a service.'),
  request: expected(oneOrMany(request), 'URLs that must answer.'),
  uses: expected(
    byName(oneOrMany(text)),
    'Services with the image, secret, config, network or volume that all of their running tasks use.',
  ),
  node: expected(byName(oneOrMany(oneOf(nodeStates))), 'Nodes with their state, availability or role.'),
  quorum: expected(flag, 'Whether enough managers are online to have a leader.'),
  exists: expected(objects, 'Containers on any node, and images, networks and volumes on the first one.'),
  gone: expected(objects, 'Containers, images, networks and volumes that must not exist.'),
  fault: expected(text, 'Kind of a simulated fault that is active, or "none".'),
});

export const expectationsSchema = oneOrMany(documented(kinds, { id: 'expectations' }));

/** Lists the expectations at a path, in the order of the file. */
export function placeExpectations(
  value: z.output<typeof expectationsSchema>,
  path: Path,
  reader: DocumentReader,
): Expectation[] {
  return itemsAt(value, path).flatMap(([item, at]) =>
    [...listExpectations(item, at, reader)].sort((a, b) => a.place.start - b.place.start),
  );
}

function* listExpectations(given: z.output<typeof kinds>, path: Path, reader: DocumentReader): Generator<Expectation> {
  const { pending, quorum, fault } = given;
  const placeOf = (...rest: Path) => reader.placeOf([...path, ...rest]);

  const amounts = {
    running: given.running,
    nodes: given.nodes,
    pending: pending && 'each' in pending ? pending.each : {},
  };
  for (const check of ['running', 'nodes', 'pending'] as const)
    for (const [service, amount] of Object.entries(amounts[check] ?? {}))
      yield { check, service, amount, place: placeOf(check, service) };
  if (pending && 'all' in pending) yield { check: 'pending', amount: pending.all, place: placeOf('pending') };

  for (const [service, state] of Object.entries(given.update ?? {}))
    yield { check: 'update', service, state, place: placeOf('update', service) };

  for (const [lookup, at] of itemsAt(given.resolves, ['resolves']))
    yield { check: 'resolves', ...lookup, place: placeOf(...at) };
  for (const [request, at] of itemsAt(given.request, ['request']))
    yield { check: 'request', ...request, place: placeOf(...at) };

  for (const [service, names] of Object.entries(given.uses ?? {}))
    for (const [name, at] of itemsAt(names, ['uses', service]))
      yield { check: 'uses', service, name, place: placeOf(...at) };
  for (const [node, states] of Object.entries(given.node ?? {}))
    for (const [state, at] of itemsAt(states, ['node', node]))
      yield { check: 'node', node, state, place: placeOf(...at) };

  for (const key of ['exists', 'gone'] as const)
    for (const kind of objectKinds)
      for (const [name, at] of itemsAt(given[key]?.[kind], [key, kind]))
        yield { check: 'object', kind, name, exists: key === 'exists', place: placeOf(...at) };

  if (fault !== undefined) yield { check: 'fault', kind: fault, place: placeOf('fault') };
  if (quorum !== undefined) yield { check: 'quorum', has: quorum, place: placeOf('quorum') };
}
