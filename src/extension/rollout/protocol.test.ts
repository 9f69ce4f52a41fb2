import { expect, it } from 'vitest';
import { knobNames } from './model/knob-names';
import { readFromPage, readSavedState } from './protocol';

const knobs = Object.fromEntries(knobNames.map((name) => [name, 'x']));
const good = { kind: 'apply', side: 1, asked: 3, fails: false, knobs };

it('the rollout panel restores its saved state after a reload, and ignores invalid state', () => {
  const kept = { service: 'abc', view: 'past', form: 'table' };
  expect(readSavedState(kept)).toEqual(kept);
  expect(readSavedState({ service: 'abc', view: 7 })).toEqual({ service: 'abc', view: 'plan', form: 'picture' });
  for (const bad of [undefined, null, 'abc', {}, { service: 7 }, { service: 'x'.repeat(101) }])
    expect(readSavedState(bad)).toBeUndefined();
});

it('the rollout panel accepts valid messages from its page, drops extra fields and rejects the rest', () => {
  expect(readFromPage({ ...good, more: 1, knobs: { ...knobs, spec: {} } })).toEqual(good);
  expect(readFromPage({ kind: 'ready', side: 0 })).toEqual({ kind: 'ready' });
  expect(readFromPage({ kind: 'past', at: '2026-01-01T00:00:00Z', more: 1 })).toEqual({
    kind: 'past',
    at: '2026-01-01T00:00:00Z',
  });
  expect(readFromPage({ kind: 'past', at: 'x'.repeat(41) })).toEqual({ kind: 'past' });
  const { image: _image, ...incomplete } = knobs;
  const bad = [null, 'apply', {}, { ...good, kind: 'remove' }, { ...good, side: 2 }, { ...good, fails: 'yes' }];
  for (const one of bad) expect(readFromPage(one)).toBeUndefined();
  expect(readFromPage({ ...good, knobs: incomplete })).toBeUndefined();
  expect(readFromPage({ ...good, knobs: { ...knobs, image: 'x'.repeat(501) } })).toBeUndefined();
});
