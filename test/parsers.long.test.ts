import fs from 'node:fs';
import { attempt } from 'es-toolkit/util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseDuration } from '../src/formats/duration';
import { parseEnvFile } from '../src/formats/env-file';
import { contentOf } from '../src/formats/octets';
import { parseServicePorts, parseStackPorts } from '../src/formats/ports';
import { parseReference } from '../src/formats/reference';
import { parseCpus, parseSize } from '../src/formats/size';
import { Template } from '../src/formats/template';
import { decodeTextFile } from '../src/formats/text';
import { checkStacks } from '../src/rules/check/check';
import { parseCatalogue } from '../src/simulation/daemon/images/catalogue-file';
import { readJournal } from '../src/simulation/engine/journal/read';
import { parseShell } from '../src/simulation/unix/shell/syntax';
import { loadStack, readDotEnv, SourceDocument } from '../src/stack';
import { readCluster } from '../src/stack/checks/cluster/read-cluster';
import type { Path, YamlValue } from '../src/stack/yaml/values';
import { readScenario } from '../src/trials/exercises/scenario/read-scenario';

/**
 * `npm run fuzz` splits its time among the parsers and uses a new seed each run. Otherwise a few inputs with a fixed
 * seed keep the test fast.
 */
const minutes = Number(process.env.FUZZ_MINUTES ?? 0) / 17;
const runs = minutes > 0 ? { numRuns: 1e9, interruptAfterTimeLimit: minutes * 60_000 } : { seed: 1, numRuns: 150 };

const example = (file: string): string => fs.readFileSync(`examples/${file}`, 'utf8');
const stack = example('scenarios/shop-stack.yml');

/** Each parser, with valid sample inputs. */
const parsers: Readonly<Record<string, readonly [parse: (text: string) => unknown, ...texts: string[]]>> = {
  'stack files': [
    (text) => {
      const read = loadStack({ files: [{ name: 'a.yml', text }], folder: '/a', env: { A: 'x' }, keepUnset: true });
      return checkStacks([{ stack: read }]);
    },
    stack,
    'x-a: &a {image: "a:$' +
      '{A:-1}"}\nservices:\n  web:\n    <<: *a\n    ports: ["80:80", {target: 1, published: "8-9"}]\n    deploy: {resources: {limits: {memory: 5m}}}\n',
  ],
  scenarios: [readScenario, example('scenarios/shop.swarmtest.yml'), example('scenarios/managers.swarmtest.yml')],
  'descriptions of clusters': [
    readCluster,
    'nodes:\n  - {name: a, role: manager, labels: {zone: a}, cpus: 2}\n  - b\n',
  ],
  'image catalogues': [parseCatalogue, '- name: a\n  tags: [1.10]\n  ports: [80]\n  healthcheck: {test: curl a}\n'],
  '.env': [(text) => readDotEnv(text, () => 'x'), 'A=1\nexport B="a $A\\n" # c\nC=\'x\'\n'],
  env_file: [(text) => parseEnvFile(text, 'a'), 'A=1\nB\n# c\n'],
  journals: [
    (text) => readJournal(text.split('\n')),
    '{"swarmscope":2,"behaviour":"a","config":{"seed":1}}\n{"t":1}\n',
  ],
  scripts: [
    parseShell,
    'for i in $(seq 3); do echo "$i" | grep -q x && break; done\ncat <<E\na\nE\n[[ a == b ]] || { f; }\n',
  ],
  templates: [(text) => new Template(text, {}), '{{range $i, $x := .A}}{{if eq $x "a"}}{{json .}}{{end}}{{end}}'],
  'ports of services': [parseServicePorts, 'published=80-82,target=80-82,mode=host', '8000-8002:80/udp'],
  'ports of stacks': [parseStackPorts, '127.0.0.1:8000-8002:80-82/tcp'],
  references: [parseReference, 'localhost:5000/a/b:1.0@sha256:'.padEnd(94, 'a')],
  sizes: [parseSize, '1.5 GiB'],
  CPUs: [parseCpus, '0.25'],
  durations: [parseDuration, '1h2m3.5s'],
};

const pieces = [
  '\t',
  '\r\n',
  '\0',
  '"',
  "'",
  '${',
  '$',
  '{',
  '}',
  '[',
  ']',
  ': ',
  '- ',
  '&a ',
  '*a',
  '<<',
  '|',
  '>',
  '#',
];
const values = [
  'null',
  '~',
  '.inf',
  '-1',
  '1e999',
  '0x',
  '{}',
  '[]',
  '__proto__',
  'constructor',
  '\ufeff',
  '\udc80',
  '😀',
];

/** A random mutation of a text: a piece is deleted, duplicated, or replaced with an unusual token. */
const change = fc.tuple(fc.nat(1_000), fc.nat(30), fc.constantFrom('', 'again', ...pieces, ...values));
type Change = typeof change extends fc.Arbitrary<infer One> ? One : never;

function changed(text: string, changes: readonly Change[]): string {
  return changes.reduce((now, [place, length, by]) => {
    const at = Math.floor((place / 1_001) * (now.length + 1));
    const piece = now.slice(at, at + length);
    return (
      now.slice(0, at) +
      (by === 'again' ? piece + piece : by) +
      now.slice(by.length > 0 && length > 15 ? at : at + length)
    );
  }, text);
}

/** Samples of common and rare YAML syntax in stack files. */
const forms = [
  stack,
  `---
# a comment
x-a: &a
  'quoted key': "a\\tb"   # behind it
  ? explicit
  : - - 1
      - 2
    - {a: , "b": [c, d: e, ], f}
  folded: >-
    one
    two

  literal: |2
      three
   # no comment
b: *a
"c": &s text
  that goes on
d: &e
<<: [*a, {g: h}]
list:
- *s
-
- - x: 1
    y:
    # between
    z: ~
...
`,
];

function thoroughly(text: string): SourceDocument {
  const steps = SourceDocument.parseInSteps(text);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

function* pathsIn(value: YamlValue | undefined, path: Path = []): Generator<Path> {
  yield path;
  if (typeof value !== 'object' || value === null) return;
  for (const [key, item] of Object.entries(value)) yield* pathsIn(item, [...path, Array.isArray(value) ? +key : key]);
}

describe('fuzzing the parsers', () => {
  it.each(Object.entries(parsers))(
    'the parser for %s accepts mutated input or refuses it with a message, and never crashes',
    async (_, [parse, ...texts]) => {
      const property = fc.property(fc.constantFrom(...texts), fc.array(change, { maxLength: 4 }), (text, changes) => {
        const given = decodeTextFile(new TextEncoder().encode(changed(text, changes)));
        const [error] = attempt<unknown, Error>(() => parse(given));
        // These error types indicate a bug in the parser, not a deliberate refusal.
        for (const kind of [TypeError, RangeError, ReferenceError]) expect(error).not.toBeInstanceOf(kind);
        expect(error?.message).not.toBe('');
      });
      await fc.assert(property, runs);
    },
    minutes * 60_000 + 60_000,
  );

  it(
    'the fast YAML parser returns the same values, problems and positions as the full parser',
    async () => {
      const property = fc.property(fc.constantFrom(...forms), fc.array(change, { maxLength: 3 }), (text, changes) => {
        const given = changed(text, changes);
        const said = (document: SourceDocument) => {
          const places = [...pathsIn(document.value)].map((path) => [path, document.locate(path)]);
          return { value: document.value, problems: document.problems, places };
        };
        expect(said(new SourceDocument(given))).toEqual(said(thoroughly(given)));
      });
      await fc.assert(property, minutes > 0 ? runs : { ...runs, numRuns: 15 });
    },
    minutes * 60_000 + 60_000,
  );

  it(
    'decoding a file as text accepts arbitrary bytes',
    async () => {
      await fc.assert(
        fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
          expect(typeof decodeTextFile(bytes)).toBe('string');
          if (bytes[0]! < 0xef) expect(decodeTextFile(bytes)).toBe(contentOf(bytes));
        }),
        runs,
      );
    },
    minutes * 60_000 + 60_000,
  );
});
