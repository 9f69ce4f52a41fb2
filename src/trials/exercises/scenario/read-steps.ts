// The steps of a scenario's test: one action each, and its time limits.

import * as z from 'zod/mini';
import { addressPlaces } from '../../../api';
import { guessStackName } from '../../../stack/language';
import type { DocumentReader } from '../../../stack/yaml/reader';
import type { Shape } from '../../../stack/yaml/shapes';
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
  textsByName,
  wholeNumber,
} from '../../../stack/yaml/shapes';
import type { Path } from '../../../stack/yaml/values';
import { expectationsSchema, placeExpectations } from './read-expectations';
import type { Action, Step } from './scenario';

/** The files of each stack under a scenario's `stacks` key. */
export type NamedStacks = ReadonlyMap<string, readonly string[]>;

export const names = converted(oneOrMany(text), (given) => [given].flat());

const detach = optional(flag, 'Starts the next step immediately.');

const deployment = z.union([
  mapping({
    stack: optional(text, 'Name of the stack.'),
    file: optional(names, 'Its files; later ones override earlier ones.'),
    env: optional(textsByName, 'Variables that the files use.'),
    prune: optional(flag, 'Removes services that the files no longer have.'),
    detach,
  }),
  text,
]);

const update = mapping({
  service: text,
  image: optional(text),
  env: optional(textsByName),
  force: optional(flag, 'Replaces all tasks, even if nothing changes.'),
  order: optional(oneOf(['stop-first', 'start-first'])),
  parallelism: optional(wholeNumber()),
  delay: optional(duration),
  detach,
});

const nodeWithLabels = converted(
  documented(byName(textsByName), { minProperties: 1, maxProperties: 1 }),
  (nodes, refuse) => {
    const [first, second] = Object.entries(nodes);
    return first && !second ? first : refuse('must name one node with its labels');
  },
);

const cut = z.union([
  mapping({ node: names, plane: optional(oneOf(['control', 'gossip', 'data', 'esp'])) }),
  converted(names, (node) => ({ node, plane: undefined })),
]);

const stale = z.union([mapping({ task: text, node: optional(text) }), converted(text, (task) => ({ task }))]);

const choice = <Of extends Shape>(shape: Of, description: string) => documented(z.optional(shape), { description });

const action = <Of extends Shape>(shape: Of, toAction: (value: z.output<Of>) => Action, description: string) =>
  choice(converted(shape, toAction), description);

const availability = (availability: 'active' | 'pause' | 'drain', description: string) =>
  action(names, (nodes) => ({ do: 'availability', nodes, availability }), description);

const actions = {
  deploy: choice(
    deployment,
    'Deploys a stack: a name under "stacks", or a file. The next step starts when all services are stable.',
  ),
  remove: action(text, (stack) => ({ do: 'remove', stack }), 'Removes a stack.'),
  scale: action(
    byName(wholeNumber()),
    (services) => ({ do: 'scale', services, detach: false }),
    'Services with their new number of tasks.',
  ),
  update: action(
    update,
    ({ service, detach = false, ...change }) => ({ do: 'update', service, change, detach }),
    'Changes a service.',
  ),
  rollback: action(
    text,
    (service) => ({ do: 'rollback', service, detach: false }),
    'Rolls a service back to its state before the last update.',
  ),
  drain: availability('drain', 'Nodes that move all tasks away.'),
  pause: availability('pause', 'Nodes that accept no new tasks.'),
  activate: availability('active', 'Nodes that accept tasks again.'),
  label: action(nodeWithLabels, ([node, labels]) => ({ do: 'label', node, labels }), 'A node with its new labels.'),
  kill: action(
    names,
    (targets) => ({ do: 'kill', targets }),
    'Nodes that lose their power; tasks (web.2) or services (web) whose containers end with an error.',
  ),
  start: action(names, (nodes) => ({ do: 'start', nodes }), 'Nodes that get their power back.'),
  cut: action(
    cut,
    ({ node, plane }) => ({ do: 'cut', nodes: node, plane }),
    'Nodes that lose their connection to the others.',
  ),
  mtu: action(
    mapping({ node: text, bytes: wholeNumber(200, 65_535) }),
    ({ node, bytes }) => ({ do: 'break', fault: { kind: 'large packets', node, largest: bytes } }),
    'The path to a node drops overlay packets above so many bytes.',
  ),
  'no-ipvs': action(
    text,
    (node) => ({ do: 'break', fault: { kind: 'no ipvs', node } }),
    'Node whose kernel lacks IPVS: names resolve, and virtual IPs refuse.',
  ),
  advertise: action(
    mapping({ node: text, place: z.enum(addressPlaces) }),
    ({ node, place }) => ({ do: 'break', fault: { kind: 'wrong address', node, place } }),
    'A node advertises an address behind NAT, on a VPN or on docker0: names resolve, and requests hang.',
  ),
  offload: action(
    text,
    (node) => ({ do: 'break', fault: { kind: 'checksum offload', node } }),
    'Node whose network card writes wrong checksums: ping works, TCP fails.',
  ),
  stale: action(
    stale,
    (target) => ({ do: 'stale', ...target }),
    'Ends a task such as web.1, while one node or all keep its address.',
  ),
  heal: action(z.unknown(), () => ({ do: 'heal' }), 'Restores all connections.'),
  wait: action(duration, (milliseconds) => ({ do: 'wait', milliseconds }), 'Lets time pass.'),
  expect: choice(
    expectationsSchema,
    'Conditions that must be true now, or become true "within" a time and stay true "for" another.',
  ),
};

const actionKeys = Object.keys(actions) as (keyof typeof actions)[];

const stepKeys = mapping({
  ...actions,
  within: optional(duration, 'The longest time for the step, or until an expectation becomes true.'),
  for: optional(duration, 'Time for which expectations must stay true.'),
});

export const stepSchema = documented(
  converted(stepKeys, (step, refuse) => {
    const [key, second] = actionKeys.filter((key) => step[key] !== undefined);
    if (key === undefined) return refuse(`a step needs one of ${actionKeys.join(', ')}`);
    return second === undefined ? { key, step } : refuse(`a step does one thing: "${key}" or "${second}"`);
  }),
  { id: 'step', description: 'One action and its time limit.' },
);

/** Adds the places and the stacks' files to a step. Returns undefined after it has reported a mistake. */
export function placeStep(
  { key, step }: z.output<typeof stepSchema>,
  path: Path,
  stacks: NamedStacks,
  reader: DocumentReader,
): Step | undefined {
  const at = [...path, key];
  const readAction = (): Action | undefined => {
    if (key === 'deploy') return readDeployment(step.deploy ?? {}, at, stacks, reader);
    if (key === 'expect') return { do: 'expect', expectations: placeExpectations(step.expect ?? [], at, reader) };
    return step[key];
  };

  const action = readAction();
  return action && { place: reader.placeOf(at), action, within: step.within, during: step.for };
}

const yamlFile = /\.ya?ml$/;

function readDeployment(
  given: Partial<z.output<typeof deployment>>,
  path: Path,
  stacks: NamedStacks,
  reader: DocumentReader,
): Action | undefined {
  const { stack, file, env = {}, prune = false, detach = false } = typeof given === 'string' ? { stack: given } : given;
  const named = stack ?? (file?.length === 1 ? file[0] : undefined);
  if (named === undefined) return void reader.refuse(path, 'needs "stack", or one "file"');

  const isFile = yamlFile.test(named);
  const files = file ?? stacks.get(named) ?? (isFile ? [named] : undefined);
  if (files) return { do: 'deploy', stack: isFile ? guessStackName(named) : named, files, env, prune, detach };

  const at = typeof given === 'string' ? path : [...path, 'stack'];
  return void reader.refuse(at, `names no stack: ${[...stacks.keys()].join(', ') || 'none'} are under "stacks"`);
}
