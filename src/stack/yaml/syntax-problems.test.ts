import { expect, it } from 'vitest';
import { SourceDocument } from './source';

const web = 'services:\n  web:\n    image: nginx\n';

// The messages were recorded from docker 28.2.2. The expected position is that of the actual mistake.
it.each([
  ['a variable within braces', `${web}    labels: {a: \${H}}\n`, "4:18 line 3: did not find expected ',' or '}'"],
  [
    'a tab after a value',
    `${web}\tports: [80]\n    user: a\n`,
    '4:1 line 3: found a tab character that violates indentation',
  ],
  [
    'a tab after a key',
    'services:\n  web:\n\t\timage: nginx\n',
    '3:1 line 3: found character that cannot start any token',
  ],
  [
    'a tab alone on a line',
    'services:\n\t\n  web: {image: nginx}\n',
    '2:1 line 2: found character that cannot start any token',
  ],
  [
    'a dash too far left',
    `${web}    ports:\n      - 80\n     - 81\n    user: a\n`,
    '6:6 line 2: did not find expected key',
  ],
  [
    'a key among the items of a list',
    `${web}    ports:\n      - 80\n      user: a\n    - B\n`,
    "6:7 line 4: did not find expected '-' indicator",
  ],
  ['a dash before a key', `${web}    - ports: [80]\n    user: a\n`, '4:5 line 2: did not find expected key'],
  ['a key without a colon', `${web}    ports [80]\n    user: a\n`, "4:5 line 4: could not find expected ':'"],
  [
    'a second key after an anchor',
    `${web}    networks: &a volumes: [b]\n`,
    '4:15 line 4: mapping values are not allowed in this context',
  ],
  ['text after a closing bracket', `${web}    ports: [80]a\n`, '4:16 line 2: did not find expected key'],
  ['an unclosed quote', `${web}    user: "a\n    tty: true\n`, '4:11 line 4: found unexpected end of stream'],
])('the YAML parser reports %s once, at its position', (_, text, message) => {
  const document = new SourceDocument(text);
  const told = document.problems.map((problem) => {
    const { line, column } = document.position(problem.start);
    return `${line}:${column} ${problem.message.replace('yaml: ', '')}`;
  });
  expect(told).toEqual([message]);
});

it.each([
  ['a comment directly after a bracket or quote', `x-a: [b]# c\nx-d: "e"# f\n`, { 'x-a': ['b'], 'x-d': 'e' }],
  ['a byte-order mark after a comment', '# a\n\ufeffservices: {}\n', { '\ufeffservices': {} }],
])('the YAML parser reads %s as Docker does', (_, text, value) => {
  for (const document of [new SourceDocument(text), thoroughly(text)]) {
    expect({ ...(document.value as object) }).toEqual(value);
    expect(document.problems).toEqual([]);
  }
});

function thoroughly(text: string): SourceDocument {
  const steps = SourceDocument.parseInSteps(text);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

// The expected values were recorded from docker 28.2.2.
it.each([
  ['a:\n  b: ["x",\n  "y"]\n  c: d', { b: ['x', 'y'], c: 'd' }],
  ['a:\n  b: {\nc: d\n}', { b: { c: 'd' } }],
  ["a:\n  b: '{\n  }'\n  c: d", { b: '{ }', c: 'd' }],
  ['a:\n  b: "x\n\ty"', { b: 'x y' }],
  ['a:\n  # one\n\t# two\n  b: c', { b: 'c' }],
])('the YAML parser accepts any indentation inside quotes, brackets and comments: %j', (text, a) => {
  for (const document of [new SourceDocument(text), thoroughly(text)]) {
    expect(document.problems).toEqual([]);
    expect(JSON.parse(JSON.stringify(document.value))).toEqual({ a });
  }
});

it('the YAML parser refuses a tab before the first line of a comment, even after spaces', () => {
  const [problem] = new SourceDocument('a:\n  b: "c"\n  \t# one\n').problems;
  expect(problem?.message).toBe('yaml: line 3: found character that cannot start any token');
});
