import { expect, it } from 'vitest';
import { bcryptOf } from './passwords';

it('repeated checks of a password use the cached bcrypt hash', { timeout: 5_000 }, () => {
  const hash = bcryptOf('a', `$2b$09$${'.'.repeat(22)}`);
  for (let turn = 0; turn < 500; turn++) expect(bcryptOf('a', hash)).toBe(hash);
  expect(bcryptOf('b', hash)).not.toBe(hash);
});
