import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { Separation } from './separation';
import { separationFix, separationMessage, separationSummary } from './separation';

type Data = Parameters<typeof separationMessage>[1];

const dataOn = (place: Data['place'], Type = 'volume') => ({ name: 'rows', place, mount: { Type } }) as Data;
const separationOf = (kind: Separation['kind']) => ({ kind, nodes: ['a'], next: 'new', choices: 2 }) as Separation;

it.each<[Data['place'], Separation['kind'], string]>([
  ['node', 'moves', 'volume rows on a'],
  ['node', 'may-move', 'volume rows on a, if db starts on another node'],
  ['node', 'forgotten', 'volume rows on one of several nodes (a), if db starts on another node'],
  ['node', 'lost', expect.stringContaining('is lost')],
  ['node', 'split', expect.stringContaining('A new replica')],
  ['shared', 'dropped', 'volume rows'],
  ['unknown', 'moves', 'volume rows on a (unless the nodes share that storage)'],
  ['unknown', 'dropped', 'volume rows on a'],
])('data with the place %s has a summary for the separation %s', (place, kind, summary) => {
  expect(english(separationSummary('db', dataOn(place), separationOf(kind)))).toEqual(summary);
});

it.each<[Data, Separation['kind'], RegExp]>([
  [dataOn('unknown'), 'moves', /volume rows .*"docker volume inspect rows"/],
  [dataOn('unknown', 'bind'), 'moves', /folder rows .*"findmnt -T rows"/],
  [dataOn('unknown'), 'dropped', /no longer mounts/],
  [dataOn('node'), 'moves', /moves away from a/],
])('the message about %j asks for the storage only if that decides %s', (data, kind, words) => {
  expect(english(separationMessage('db', data, separationOf(kind)))).toMatch(words);
});

it('only a changed mount has a separate fix', () => {
  const kinds = ['exchanged', 'dropped', 'moves'] as const;
  expect(kinds.filter((kind) => separationFix(dataOn('node'), separationOf(kind)))).toEqual(['exchanged', 'dropped']);
});
