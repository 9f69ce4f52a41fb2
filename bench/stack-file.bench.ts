// Benchmarks loading and checking a stack file of 1,000 lines, as the editor does after each pause in typing.

import { checkStacks } from '../src/rules/check/check';
import { loadStack } from '../src/stack';
import type { Result } from './result';

const rounds = 40;

/** Generates a stack file with fifty services that refer to each other, on five networks. */
function stackFile(): string {
  const services = Array.from({ length: 50 }, (_, index) => [
    `  service-${index}:`,
    `    image: example/app-${index}:1.${index}`,
    '    networks:',
    '      - back',
    `      - net-${index % 4}`,
    '    environment:',
    `      DB_HOST: service-${(index + 1) % 50}`,
    `      API_URL: http://service-${(index + 4) % 50}:8080/v1`,
    `      LEVEL: \${LEVEL:-info}`,
    '    ports:',
    `      - "${9000 + index}:80"`,
    '    healthcheck:',
    '      test: curl -f http://localhost/ || exit 1',
    '      interval: 10s',
    '    deploy:',
    '      replicas: 2',
    '      placement:',
    '        constraints:',
    '          - node.role == worker',
    '      update_config: {order: start-first}',
  ]);
  const networks = ['back', 'net-0', 'net-1', 'net-2', 'net-3'].map((name) => `  ${name}:`);
  return ['version: "3.8"', 'services:', ...services.flat(), 'networks:', ...networks, ''].join('\n');
}

export default function bench(): Result[] {
  const text = stackFile();
  const times = Array.from({ length: rounds }, () => {
    const began = performance.now();
    const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/stack', env: {}, keepUnset: true });
    checkStacks([{ stack }]);
    return performance.now() - began;
  });
  // The fastest run is reported, because the first runs only warm up and other programs may load the machine.
  const value = Math.min(...times);
  const name = `check a stack file of ${text.split('\n').length - 1} lines`;
  return [{ name, value, unit: 'ms', anchor: 'the aim while typing', anchorValue: 50, ratio: value / 50 }];
}
