import { expect, it } from 'vitest';

const { until } = await import('./ui/until.mjs' as string);

it('until() retries the probe after errors and falsy results, and returns its first truthy result', async () => {
  let asked = 0;
  const probe = async () => {
    asked += 1;
    if (asked === 1) throw new Error('not there yet');
    return asked > 2 && 'found';
  };
  expect(await until(probe, 'it', 5_000)).toBe('found');
});

it("until() times out with an error that names the condition and the probe's last result", async () => {
  await expect(until(() => 0, 'a number', 50)).rejects.toThrow('waited in vain for a number; last: 0');
});

it('until() times out even if the probe never returns', async () => {
  await expect(until(() => new Promise(() => {}), 'an answer', 50)).rejects.toThrow('an answer; last: no answer');
});
