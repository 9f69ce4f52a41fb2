import { expect, it } from 'vitest';
import { checkStacks } from '../../rules/check/check';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { english } from '../../stack/checks';
import { newErrors, withFlaws } from '../analysis/flaws';
import { objectionsTo } from '../problems/objections';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import { planStack } from '../run/stacks/plan-stacks';

useShellLibrary();

async function planAfter(before: object, after: object) {
  const cluster = await swarmAfter(before);
  const options = { ...stackOptions(after), cluster };
  const found = checkStacks([{ stack: options.loaded, name: 'shop' }], { cluster });
  return withFlaws(await planStack(options), options.loaded, found, english, newErrors(found, options, cluster));
}

it('a variable that names a missing secret is harm only in the deployment that adds it', async () => {
  const app = (environment: object, more = {}) => ({ app: { image: 'acme/app:1', environment, ...more } });
  const key = { KEY_FILE: '/run/secrets/key' };
  const harmOf = async (before: object, after: object) =>
    objectionsTo(await planAfter(before, after)).flatMap(({ level, code }) => (level === 'harm' ? code : []));

  expect(await harmOf(app({}), app(key))).toEqual(['missing-secret']);
  expect(await harmOf(app(key), app({ ...key, MODE: 'fast' }))).toEqual([]);
  expect(await harmOf(app({}), app(key, { volumes: ['data:/run/secrets:ro'] }))).toEqual([]);
});
