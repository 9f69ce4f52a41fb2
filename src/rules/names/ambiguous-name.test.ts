import { expect, it } from 'vitest';
import { loadStack } from '../../stack/compose/load';
import { checkEachStack } from '../check/check';

it('the check searches the stacks once for each shared name, however many of them have it', () => {
  const count = 12;

  function countSteps(nameService: (index: number) => string): number {
    const stacks = Array.from({ length: count }, (_, index) => {
      const services = { [nameService(index)]: { image: 'nginx' } };
      const text = JSON.stringify({ services, networks: { default: { external: true, name: 'edge' } } });
      const files = [{ name: `shop${index}.yml`, text }];
      return { stack: loadStack({ files, folder: '/repo', env: {} }), name: `shop${index}` };
    });
    return [...checkEachStack(stacks)].length;
  }

  const withoutSearch = countSteps((index) => `app${index}`);
  expect(countSteps(() => 'app') - withoutSearch).toBe(count);
  expect(countSteps((index) => `app${index % 2}`) - withoutSearch).toBe(2 * count);
});
