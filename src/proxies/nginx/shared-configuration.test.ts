import { expect, it } from 'vitest';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { readConfiguration } from './conf';
import { sharedConfiguration } from './shared-configuration';

const main = '/etc/nginx/nginx.conf';
const usual = {
  [main]: 'http { include conf.d/*.conf; include sites/*; include extra.conf; }',
  '/etc/nginx/conf.d/a.conf': 'server { listen 80; }',
};
const filesWith = (changes = {}) => new FileSystem({ base: new Map(Object.entries({ ...usual, ...changes })) });

it('containers with the same files share one configuration', () => {
  expect(sharedConfiguration(filesWith(), main, false)).toBe(sharedConfiguration(filesWith(), main, false));
});

it.each(['conf.d/a.conf', 'conf.d/b.conf', 'sites/c', 'extra.conf'])('a container reads its own %s', (name) => {
  const first = sharedConfiguration(filesWith(), main, false);
  const files = filesWith({ [`/etc/nginx/${name}`]: 'server { listen 81; }' });

  expect(sharedConfiguration(files, main, false)).toEqual(readConfiguration(files, main));
  expect(sharedConfiguration(files, main, false)).not.toEqual(first);
});

it("a directive of another container's module stays unknown", () => {
  const files = filesWith({ '/etc/nginx/extra.conf': 'added_by_module on;' });

  expect(sharedConfiguration(files, main, true)).toHaveLength(1);
  expect(() => sharedConfiguration(files, main, false)).toThrow('unknown directive');
});
