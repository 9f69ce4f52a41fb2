import { expect, it } from 'vitest';
import { convert, stack } from './testing/project';

const listLines = (summary: string) => summary.split('\n').filter((line) => line.startsWith('  - '));

it('one line counts the routine changes', async () => {
  const { summary } = await convert(stack({ a: 'mem_limit: 1g, container_name: x', b: 'cpus: 1' }));
  expect(listLines(summary)).toEqual([expect.stringMatching(/^ {2}- Routine changes .*: 5\.$/)]);
});

it('one line names all the ports that stay closed', async () => {
  const { losses } = await convert(
    stack({ a: 'ports: ["127.0.0.1:1:1", "127.0.0.1:2:2"]', b: 'ports: ["[::1]:3:3"]' }),
  );
  expect(losses).toMatch(/^a \(127\.0\.0\.1:1:1, 127\.0\.0\.1:2:2\), b \(\[::1\]:3:3\): .*$/);
});

it('says once which proxies see the mesh’s address', async () => {
  const { summary } = await convert(`services:
  proxy: {image: nginx, ports: ["8080:8080"]}
  own: {image: acme/edge, ports: ["443:443"]}
  direct: {image: nginx, ports: [{published: 81, target: 80, mode: host}]}
  inner: {image: nginx}
  db: {image: redis, ports: ["6379:6379"]}
`);
  expect(listLines(summary).filter((line) => line.includes('mesh'))).toEqual([expect.stringMatching(/- proxy, own: /)]);
});
