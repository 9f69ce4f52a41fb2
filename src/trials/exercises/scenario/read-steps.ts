import { guessStackName } from '../../../stack/language';
import type { ValueReader } from '../../../stack/yaml/reader';
import { Unreadable } from '../../../stack/yaml/reader';
import { readExpectations } from './read-expectations';
import type { Action, ServiceChange, Step } from './scenario';

/** The files of each stack under a scenario's `stacks` key. */
export type NamedStacks = ReadonlyMap<string, readonly string[]>;

const names = (value: ValueReader): string[] => value.items().map((item) => item.text());
const availability =
  (word: 'active' | 'pause' | 'drain') =>
  (value: ValueReader): Action => ({
    do: 'availability',
    nodes: names(value),
    availability: word,
  });

/** The parser for each action, by its key. */
const actions: Readonly<Record<string, (value: ValueReader, stacks: NamedStacks) => Action>> = {
  deploy: (value, stacks) => {
    if (!value.isMap) return deployment(value, value.text(), stacks);
    value.entries('stack', 'file', 'env', 'prune', 'detach');
    const file = value.at('file');
    const stack = value.at('stack');
    return {
      ...deployment(
        stack.isPresent ? stack : file,
        (stack.isPresent ? stack : file).text(),
        stacks,
        file.isPresent ? names(file) : undefined,
      ),
      env: value.at('env').isPresent ? value.at('env').texts() : {},
      prune: value.at('prune').flag(),
      detach: value.at('detach').flag(),
    };
  },
  remove: (value) => ({ do: 'remove', stack: value.text() }),
  scale: (value) => ({
    do: 'scale',
    services: Object.fromEntries(value.entries().map(([service, count]) => [service, count.whole()])),
    detach: false,
  }),
  update: (value) => {
    value.entries('service', 'image', 'env', 'force', 'order', 'parallelism', 'delay', 'detach');
    return {
      do: 'update',
      service: value.at('service').text(),
      change: readChange(value),
      detach: value.at('detach').flag(),
    };
  },
  rollback: (value) => ({ do: 'rollback', service: value.text(), detach: false }),
  drain: availability('drain'),
  pause: availability('pause'),
  activate: availability('active'),
  label: (value) => {
    const [entry] = value.entries();
    if (!entry) return value.fail('must name a node with its labels');
    return { do: 'label', node: entry[0], labels: entry[1].texts() };
  },
  kill: (value) => ({ do: 'kill', targets: names(value) }),
  start: (value) => ({ do: 'start', nodes: names(value) }),
  cut: (value) => {
    if (!value.isMap) return { do: 'cut', nodes: names(value) };
    value.entries('node', 'plane');
    const plane = value.at('plane');
    return {
      do: 'cut',
      nodes: names(value.at('node')),
      ...(plane.isPresent ? { plane: plane.oneOf('control', 'gossip', 'data', 'esp') } : {}),
    };
  },
  mtu: (value) => {
    value.entries('node', 'bytes');
    const [node, largest] = [value.at('node').text(), value.at('bytes').whole(200, 65_535)];
    return { do: 'break', fault: { kind: 'large packets', node, largest } };
  },
  'no-ipvs': (value) => ({ do: 'break', fault: { kind: 'no ipvs', node: value.text() } }),
  offload: (value) => ({ do: 'break', fault: { kind: 'checksum offload', node: value.text() } }),
  stale: (value) => {
    if (!value.isMap) return { do: 'stale', task: value.text() };
    value.entries('task', 'node');
    const node = value.at('node');
    return { do: 'stale', task: value.at('task').text(), ...(node.isPresent && { node: node.text() }) };
  },
  heal: () => ({ do: 'heal' }),
  wait: (value) => ({ do: 'wait', milliseconds: value.duration() }),
  expect: (value) => ({ do: 'expect', expectations: readExpectations(value) }),
};

/** Parses a step: a mapping with one action, and optionally `within` and `for`. */
export function readStep(step: ValueReader, stacks: NamedStacks): Step {
  const keys = step.entries(...Object.keys(actions), 'within', 'for').map(([key]) => key);
  const [action, second] = keys.filter((key) => key in actions);
  if (action === undefined) return step.fail(`a step needs one of ${Object.keys(actions).join(', ')}`);
  if (second !== undefined)
    throw new Unreadable([...step.path, second], `a step does one thing: "${action}" or "${second}"`);
  const within = step.at('within');
  const during = step.at('for');
  return {
    place: step.at(action).place,
    action: actions[action]!(step.at(action), stacks),
    ...(within.isPresent ? { within: within.duration() } : {}),
    ...(during.isPresent ? { during: during.duration() } : {}),
  };
}

function deployment(place: ValueReader, named: string, stacks: NamedStacks, given?: readonly string[]) {
  const isFile = /\.ya?ml$/.test(named);
  const files = given ?? stacks.get(named) ?? (isFile ? [named] : undefined);
  if (!files) return place.fail(`names no stack: ${[...stacks.keys()].join(', ') || 'none'} are under "stacks"`);
  const stack = isFile ? guessStackName(named) : named;
  return { do: 'deploy', stack, files, env: {}, prune: false, detach: false } as const;
}

function readChange(value: ValueReader): ServiceChange {
  const has = (key: string) => value.at(key).isPresent;
  return {
    ...(has('image') ? { image: value.at('image').text() } : {}),
    ...(has('env') ? { env: value.at('env').texts() } : {}),
    ...(has('force') ? { force: value.at('force').flag() } : {}),
    ...(has('order') ? { order: value.at('order').oneOf('stop-first', 'start-first') } : {}),
    ...(has('parallelism') ? { parallelism: value.at('parallelism').whole() } : {}),
    ...(has('delay') ? { delay: value.at('delay').duration() } : {}),
  };
}
