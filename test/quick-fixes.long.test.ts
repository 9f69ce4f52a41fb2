// Applies every quick fix to every fixture, in each common YAML layout.
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { isCollection, parseDocument, visit } from 'yaml';
import { checkStacks } from '../src/rules/check/check';
import { groupProblems } from '../src/rules/check/grouping';
import { loadExamples } from '../src/rules/check/testing/all-examples';
import type { Example } from '../src/rules/check/testing/example';
import { loadStack } from '../src/stack';
import { english, readCluster } from '../src/stack/checks';
import { editsOf } from '../src/stack/fixes/testing/stacks';
import { stackCases } from './conformance/stacks';

const own = `x-all: &all {restart: always}
x-app: &app {image: x}
services:
  web: {depends_on: {redis: {condition: service_healthy}}, image: x, ports: [{name: a, target: 80}], restart: always}
  job: {<<: [*all, *app], environment: {REDIS_HOST: redis}, links: &links [web]}
  other: {<<: *app, links: *links, tmpfs: [/a, /b], deploy: {resources: {reservations: {devices: [{count: 1}]}}}}
  redis: {image: redis, networks: [back], ports: ["6379:6379"], deploy: {endpoint_mode: dnsrr}}
networks: {back: {external: {name: b}}}
`;
const fixtures: Pick<Example, 'bad' | 'cluster'>[] = [
  { bad: own },
  ...[...(await loadExamples()).values()].flat(),
  ...stackCases().flatMap(({ files }) => Object.values(files).map((bad) => ({ bad }))),
];

function restyled(text: string, flow: boolean, indentSeq = true): string {
  const document = parseDocument(text, { schema: 'failsafe', logLevel: 'silent' });
  visit(document, (_, node) => {
    if (isCollection(node)) node.flow = flow;
  });
  return document.errors.length > 0 ? text : document.toString({ indentSeq, verifyAliasOrder: false });
}

function read(text: string, cluster?: string) {
  const stack = loadStack({ files: [{ name: 'a.yml', text }], folder: '/stack', env: { HOME: '/h' }, keepUnset: true });
  const found = checkStacks([{ stack }], { cluster: cluster ? readCluster(cluster) : undefined });
  return { document: stack.sources[0]!.document, found };
}

/** Returns the paths at which two values differ. An array counts as a single value. */
function changes(a: unknown, b: unknown, path: string[] = []): string[][] {
  if (isDeepStrictEqual(a, b)) return [];
  if ([a, b].some((one) => typeof one !== 'object' || one === null || Array.isArray(one))) return [path];
  return Object.keys({ ...Object(a), ...Object(b) }).flatMap((key) =>
    changes(Object(a)[key], Object(b)[key], [...path, key]),
  );
}

const fixable = fixtures.filter(({ bad, cluster }) => read(bad, cluster).found.some(({ fixes }) => fixes.length > 0));

it.each<[string, (text: string) => string]>([
  ['as written', (text) => text],
  ['in block style', (text) => restyled(text, false)],
  ['in flow style', (text) => restyled(text, true)],
  ['with comments and unindented lists', (text) => restyled(text, false, false).replace(/(?<=[\w:"])$/gm, ' # a, b')],
  ['with CRLF line ends', (text) => restyled(text, false).trimEnd().replaceAll('\n', '\r\n')],
])('each quick fix resolves its problem, keeps the YAML valid and changes nothing else, in files %s', (_, layout) => {
  const faults: string[] = [];
  let tried = 0;
  for (const { bad, cluster } of fixable) {
    const text = layout(bad);
    const before = read(text, cluster);
    if (before.document.problems.length > 0) continue;
    for (const problem of new Set([...before.found, ...groupProblems(before.found)]))
      for (const fix of problem.fixes) {
        const { title } = fix;
        tried++;
        const fixed = editsOf(fix)
          .toSorted((a, b) => a.start - b.start)
          .reduceRight((rest, edit) => rest.slice(0, edit.start) + edit.text + rest.slice(edit.end), text);
        const after = read(fixed, cluster);
        const ranges = [problem, ...problem.related].map(({ range }) => range);
        const hasProblem = (path: string[]) => {
          const { key, value } = before.document.locate(path);
          return ranges.some(({ start }) => start >= (key ?? value).start && start <= value.end);
        };
        // A fix may also change a service that its title names, add keys to its problem's service or anchor,
        // declare a top-level object, and raise the file's version.
        const isOwn = (path: string[]) => {
          const adds =
            !before.document.has(path) || /^(?:networks|volumes|secrets|configs|version)$/.test(path.at(-1)!);
          const owner = path.slice(0, path[0] === 'services' ? 2 : 1);
          const isOwner =
            hasProblem(owner) ||
            [problem, ...before.found.filter(({ range }) => ranges.includes(range))].some(
              ({ entry }) => entry === path[1],
            );
          const isNamed =
            path[0] === 'services' &&
            english(title)
              .split(/[\s",]/)
              .includes(path[1]!);
          return hasProblem(path) || isNamed || (adds && (isOwner || !/^(?:services|x-)/.test(path[0]!)));
        };
        const first = before.found.find(({ range, code }) => range === problem.range && code === problem.code)!;
        const count = ({ found }: typeof before) =>
          found.filter(({ message }) => isDeepStrictEqual(message, first.message)).length;
        const fault =
          (after.document.problems.length > 0 && 'breaks the YAML') ||
          (!changes(before.document.value, after.document.value).every(isOwn) && 'changes other nodes') ||
          (count(after) >= count(before) && 'keeps its problem') ||
          (!/(?<!\r)\n/.test(text) && text.includes('\n') && /(?<!\r)\n/.test(fixed) && 'mixes line ends');
        if (fault) faults.push(`${english(title)} ${fault}: ${JSON.stringify([text, fixed])}`);
      }
  }
  expect(faults).toEqual([]);
  expect(tried).toBeGreaterThan(150);
});
