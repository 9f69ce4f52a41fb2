import { describe, expect, it } from 'vitest';
import { loadStack } from '../src/stack';
import { checkStacks, english } from '../src/stack/checks';
import { publicStacks } from './conformance/stacks';

/** What is wrong with stacks as people publish them, and why it is true. All else would be a false alarm. */
const defended: Readonly<Record<string, readonly string[]>> = {
  'features.yml': [
    '34 ignored-key',
    // A volume without a name, on purpose.
    '49 anonymous-volume',
    // A host port, start-first and as many replicas as the smallest cluster has nodes.
    '80 update-deadlock',
  ],
  // A swarm ignores shm_size, and the quotes stay in the variable.
  'print-shop.yml': ['5 ignored-key', '7 kept-quotes'],
  // Its nginx has no settings, so it listens on 80 alone.
  'map-tiles.yml': ['13 port-not-served', '13 port-not-served'],
  // Docker Hub had these images until 2025.
  'redis-sentinel.yml': ['4 gone-image', '10 gone-image', '19 gone-image'],
  'spark.yml': ['4 gone-image', '8 gone-image'],
};

/** True in most of them: their data is gone when a node is lost, unless somebody takes care of it. */
const expected: ReadonlySet<string> = new Set(['local-data']);

describe('stacks in the style of public ones', () => {
  for (const { name, files } of publicStacks()) {
    it(`${name} gives no false alarm`, () => {
      const text = files[name]!;
      const stack = loadStack({ files: [{ name, text }], folder: '/stack', env: {}, keepUnset: true });
      const found = checkStacks([{ stack }]).filter(
        ({ severity, code }) => severity !== 'information' && !expected.has(code),
      );
      const told = found.map((one) => {
        const { line } = stack.sources[0]!.document.position(one.range.start);
        return { line: `${line} ${one.code}`, message: english(one.message) };
      });
      expect(told.filter(({ line }) => !defended[name]?.includes(line))).toEqual([]);
      expect(told.map(({ line }) => line)).toEqual(defended[name] ?? []);
    });
  }
});
