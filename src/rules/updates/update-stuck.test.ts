import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { ServiceView, Slot } from '../../observation/slots';
import { describeStalledUpdate } from './update-stuck';

it('a stalled update quotes the waiting task’s error, or else its message', () => {
  const evidenceOf = (Status?: object) =>
    describeStalledUpdate({ name: 'app' } as ServiceView, Status && ({ current: { Status } } as Slot)).evidence.map(
      english,
    );

  expect(evidenceOf({ State: 'new', Err: 'no address', Message: 'created' })).toEqual(['new: no address']);
  expect(evidenceOf({ State: 'new', Message: 'created' })).toEqual(['new: created']);
  expect(evidenceOf()).toEqual([]);
});
