import { expect, it } from 'vitest';
import { indexPartners, rankJoins } from './networks';

/** Each service lists its networks. `app` calls `db`, and so does every other service whose name starts with `app`. */
function chooseJoin(services: Record<string, string>, isProxy = false): string {
  const names = Object.keys(services);
  const networksOf = (name: string) => services[name]?.split(' ') ?? [];
  const kinds = ['default', 'external', 'foreign'] as const;
  const topology = {
    networksOf,
    membersOf: (network: string) => names.filter((name) => networksOf(name).includes(network)),
    partnersOf: indexPartners([...names.filter((name) => name.startsWith('app')), 'db'].map((name) => [name, 'db'])),
    kindOf: (network: string) => kinds.find((kind) => kind === network) ?? ('own' as const),
  };

  const [best] = rankJoins(topology, 'app', 'db', isProxy);
  return `${best?.service} joins ${best?.network}`;
}

it.each<[Record<string, string>, string]>([
  [{ app: 'front', db: 'back', other: 'back' }, 'app joins back'],
  [{ app: 'front back', db: 'data', other: 'front' }, 'db joins back'],
  [{ app: 'front', db: 'default' }, 'db joins front'],
  [{ app: 'front', app2: 'default', db: 'default' }, 'app joins default'],
  [{ app: 'front', app2: 'front', db: 'back' }, 'db joins front'],
  [{ app: 'front', db: 'external' }, 'db joins front'],
])('among %j, %s', (services, wanted) => {
  expect(chooseJoin(services)).toBe(wanted);
});

it('a server joins its proxy, unless that network is another stack’s own', () => {
  expect(chooseJoin({ app: 'external', db: 'back' }, true)).toBe('db joins external');
  expect(chooseJoin({ app: 'foreign', db: 'external' }, true)).toBe('app joins external');
});
