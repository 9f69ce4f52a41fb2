// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables
import { expect, it } from 'vitest';
import { applyFirstFix, checkTexts } from '../../stack/fixes/testing/stacks';
import { movedData } from './moved-data';

const stack = (image: string) =>
  `services:\n  db:\n    image: ${image}\n    volumes: [data:/var/lib/postgresql/data]\nvolumes: {data: {}}\n`;
const isMoved = ({ code }: { code: string }) => code === movedData.code;

it.each([
  ['postgres', 'postgres:17'],
  ['postgres:latest', 'postgres:17'],
  ['postgres:alpine', 'postgres:17-alpine'],
  ['postgres:18.1-alpine3.22', 'postgres:17-alpine3.22'],
  [`docker.io/library/postgres:18@sha256:${'a'.repeat(64)}`, 'docker.io/library/postgres:17'],
])('the first fix for %s on the old mount is %s, and keeps the mount', (image, earlier) => {
  const { texts, isSafe } = applyFirstFix(movedData.code, stack(image));

  expect([texts, isSafe]).toEqual([[stack(earlier)], false]);
  expect(checkTexts(...texts).filter(isMoved)).toEqual([]);
});

it.each(['postgres:18', 'localhost:5000/postgres:18', 'postgres:${VERSION:-18}'])(
  'the new path is only a second choice for %s',
  (image) => {
    const fixes = checkTexts(stack(image)).find(isMoved)?.fixes ?? [];

    expect(fixes).toHaveLength(image === 'postgres:18' ? 2 : 1);
    expect(fixes.at(-1)).toMatchObject({ isSecondChoice: true, title: { values: ['/var/lib/postgresql'] } });
  },
);
