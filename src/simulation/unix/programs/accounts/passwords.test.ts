import { expect, it } from 'vitest';
import { bcryptOf } from './passwords';

it('repeated checks of a password use the cached bcrypt hash', () => {
  const hash = bcryptOf('a', `$2b$09$${'.'.repeat(22)}`);
  const began = process.cpuUsage();
  for (let turn = 0; turn < 500; turn++) expect(bcryptOf('a', hash)).toBe(hash);

  // Unlike the time on the clock, processor time doesn't grow on a busy machine.
  expect(process.cpuUsage(began).user).toBeLessThan(5e6);
  expect(bcryptOf('b', hash)).not.toBe(hash);
});
