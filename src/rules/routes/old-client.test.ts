import { expect, it } from 'vitest';
import { loadStack } from '../../stack/compose/load';
import type { CheckOptions } from '../check/check';
import { checkStacks } from '../check/check';

function isRefused(image: string, options: CheckOptions): boolean {
  const text = `services: {panel: {image: "${image}", volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}}`;
  const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  return checkStacks([{ stack }], options).some(({ code }) => code === 'old-client');
}

it.each([
  ['portainer/portainer-ce', ['2.19.0', '2.33.4-alpine', '2.34.0', '2.35'], ['2.33.5', '2.33', '2.36.0', '2', 'lts']],
  ['caprover/caprover', ['1.10.1', '1.14.0'], ['1.14.1', '1.15.0', 'latest']],
])('only Docker 29.0 to 29.2 refuse the older releases of %s', (name, old, mended) => {
  const refusing = (tag: string) =>
    ['28.5', '29.0', '29.2.1', '29.3.0', '29.10', '29'].filter((engine) => isRefused(`${name}:${tag}`, { engine }));

  for (const tag of old) expect(refusing(tag), tag).toEqual(['29.0', '29.2.1']);
  for (const tag of mended) expect(refusing(tag), tag).toEqual([]);
});
