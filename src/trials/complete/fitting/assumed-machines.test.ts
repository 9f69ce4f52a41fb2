import { describe, expect, it } from 'vitest';
import type { Files } from '../../../simulation/unix/files';
import { loadStack } from '../../../stack/compose/load';
import { mountLimits } from '../../copy/mounted-files';
import type { StackContext } from '../../plan/context';
import type { StackInput } from '../../plan/inputs';
import { unreadInputDoubts, withUsableDescriptions } from '../../run/change/unread-inputs';
import { imageDefinitionOf } from './assumed-images';
import { fittingCluster } from './fitting-cluster';
import type { Machine } from './machines';
import { commandsFor } from './machines';

function load(web: object) {
  const volumes = {
    share: { driver_opts: { type: 'nfs', o: 'addr=nas', device: ':/export' } },
    bound: { driver_opts: { type: 'none', o: 'bind', device: '/srv/big' } },
  };
  const text = JSON.stringify({ services: { web: { image: 'acme/web', ...web }, db: { image: 'redis' } }, volumes });
  return loadStack({ files: [{ name: 'stack.yml', text }], folder: '/repo', env: {} });
}

it.each<[object, string]>([
  [{ volumes: ['/srv/site:/site'] }, 'mkdir -p /srv/site'],
  [{ volumes: ['/srv/site.conf:/site.conf'] }, 'install -D /dev/null /srv/site.conf'],
  [{ volumes: ['./site:/site'] }, 'tar c /repo/site | ssh NODE'],
  [{ volumes: ['share:/site'] }, '# nas shares /export by nfs'],
  [{ deploy: { resources: { reservations: { memory: '200G' } } } }, '# each machine has'],
])('a swarm for a service with %j needs %j', (web, words) => {
  const { assumptions } = fittingCluster(load(web).config, new Set(['/repo/site']));
  expect(assumptions.map(({ line }) => line).join('\n')).toContain(words);
});

it('the facts of a machine are stated only if they are unusual, and the machine is new', () => {
  const usual: Machine = {
    hostname: 'swarm-1',
    role: 'manager',
    labels: {},
    engineLabels: {},
    architecture: 'x86_64',
    named: false,
  };
  const unusual = { ...usual, id: 'abc', address: '192.0.2.1', architecture: 'aarch64' };

  expect(commandsFor(usual)).toEqual([]);
  expect(commandsFor({ ...unusual, exists: true })).toEqual([]);
  expect(commandsFor(unusual)).toEqual([
    '# swarm-1 is the node abc',
    '# swarm-1 has the address 192.0.2.1',
    '# swarm-1 is an aarch64 machine',
  ]);
});

it('only an image that the simulated registry has can be run', () => {
  const images = ['nginx', 'Not An Image', 'nginx:no-such-tag'];
  expect(images.filter((image) => imageDefinitionOf(image))).toEqual(['nginx']);
});

describe('a description of an image', () => {
  const optionsWith = (description: object) =>
    ({ stack: 'shop', loaded: load({ 'x-swarmscope': description }) }) as StackInput;
  const descriptionIn = ({ loaded }: StackInput) => loaded.config.services.web?.extras?.['x-swarmscope'];

  it('is used without a doubt if it is sound', () => {
    const options = optionsWith({ ports: [3000] });

    expect(descriptionIn(withUsableDescriptions(options))).toEqual({ ports: [3000] });
    expect(unreadInputDoubts(options)).toEqual([]);
  });

  it('is left out with a doubt if it has a mistake', () => {
    const options = optionsWith({ prots: [3000] });

    expect(descriptionIn(withUsableDescriptions(options))).toBeUndefined();
    expect(unreadInputDoubts(options)).toMatchObject([{ code: 'stand-in', services: ['shop_web'] }]);
  });
});

describe('a mount above the limit', () => {
  const disk = { stat: () => ({ kind: 'file', size: mountLimits.bytes + 1 }) } as unknown as Files;
  const doubts = (volume: string, more = {}) =>
    unreadInputDoubts({ stack: 'shop', loaded: load({ volumes: [volume] }), disk, ...more } as StackContext);

  it.each(['/srv/big:/a', 'bound:/a'])('is a doubt about the service that mounts %s', (volume) => {
    expect(doubts(volume)).toMatchObject([{ services: ['shop_web'] }]);
  });

  it('is no doubt on an exact copy, whose nodes have their own files', () => {
    expect(doubts('/srv/big:/a', { state: {} })).toEqual([]);
  });
});
