import { expect, test } from 'vitest';
import { checkStacks } from '../../rules/check/check';
import { loadTexts } from '../../stack/fixes/testing/stacks';
import type { FilesReportOptions } from './of-files';
import { reportOfFiles } from './of-files';

const stack = (name: string) => `services:
  ${name}:
    image: nginx:1.27
    restart: always
    volumes: [data:/data]
    deploy: { restart_policy: { max_attempts: 3 } }
volumes: { data: {} }
`;
const found = ['a', 'b', 'c'].flatMap((name) =>
  checkStacks([{ stack: loadTexts(stack(name)), name }]).map((one) => ({
    ...one,
    file: `${name}.yml`,
    places: [{ file: `${name}.yml`, line: 5 }] as const,
  })),
);
const entriesOf = (options: FilesReportOptions, wanted: string) =>
  reportOfFiles(found, options).problems.filter(({ code }) => code === wanted);

test('each file has its own entry, unless warnings are folded', () => {
  expect(entriesOf({}, 'local-data')).toHaveLength(3);
  expect(entriesOf({ foldsWarnings: true }, 'local-data')).toMatchObject([
    { severity: 'warning', affects: [{ message: '… and 2 more: b.yml:5, c.yml:5' }, {}] },
  ]);
});

test('on one node, local data is one note that stays in view while other notes are counted', () => {
  const { problems, counts, tally } = reportOfFiles(found, { foldsWarnings: true, countsNotes: true, isOneNode: true });

  expect(problems.filter(({ severity }) => severity === 'note').map(({ code }) => code)).toEqual(['local-data']);
  expect(counts.join()).toMatch(/^Notes: [a-z-]+ \(3\)/);
  expect(tally.note).toBeGreaterThan(3);
});
