import { expect, it } from 'vitest';
import { loadStack } from '../../stack/compose/load';
import { checkStacks } from './check';

function processorTimeOfCheck(count: number): number {
  const services = Array.from({ length: count }, (_, index) => {
    const hosts = `{API_URL: "http://web-${index + 1}:80/a", DB_HOST: "webb-${index}", CACHE_HOST: nobody}`;
    return `  web-${index}: {image: nginx, environment: ${hosts}}\n`;
  });
  const files = [{ name: 'stack.yml', text: `services:\n${services.join('')}` }];
  const before = process.cpuUsage();
  checkStacks([{ stack: loadStack({ files, folder: '/stack', env: {}, keepUnset: true }) }], { contents: new Map() });
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

it('the time to check a stack file grows linearly with the number of services', () => {
  processorTimeOfCheck(300); // Warms up the JIT compiler.
  expect(processorTimeOfCheck(3_000) / processorTimeOfCheck(300)).toBeLessThan(30);
});
