import { describe, expect, it } from 'vitest';
import { inCommand, inVariable } from '../../formats/place';
import type { ConnectionStep } from '../../problems/fix';
import { loadStack } from '../../stack/compose/load';
import { fileChangesOf } from './file-steps';

/** Makes a step with both kinds of line end, which must give the same result. */
async function edited(step: ConnectionStep, text: string): Promise<string | undefined> {
  const [plain, windows] = await Promise.all(
    [text, text.replaceAll('\n', '\r\n')].map(async (own) => {
      const loaded = loadStack({ files: [{ name: 's.yml', text: own }], folder: '/s', env: { PW: 'x' } });
      const [change] = await fileChangesOf(step, { stack: 's', loaded, read: async () => new Uint8Array() });
      return change?.after;
    }),
  );

  expect(windows).toBe(plain?.replaceAll('\n', '\r\n'));
  return plain;
}

const service = 's_web';
const file = (body: string, top = '') =>
  `${top}services:\n  web:\n${body}\n\n  # The data.\n  db:\n    image: redis\nnetworks:\n  front:\n  back:\n`;

describe('a service joins a network', () => {
  const step = { kind: 'network', service, network: 's_back' } as const;

  it.each([
    ['a list', '    networks:\n      - front # public', '    networks:\n      - front # public\n      - back'],
    ['a flow list', '    networks: [front]', '    networks: [front, back]'],
    ['a map', '    networks:\n      front:', '    networks:\n      front:\n      back:'],
    ['no networks', '    image: a', '    image: a\n    networks: [default, back]'],
    ['an alias of a list', '    networks: *list # shared', '    networks: [front, back] # shared'],
    ['an alias of a map', '    networks: *map', '    networks:\n      <<: *map\n      back:'],
    ['a merged list', '    <<: *base', '    <<: *base\n    networks: [front, back]'],
  ])('with %s', async (_, before, after) => {
    const top = 'x-a: &list [front]\nx-b: &map {front: {aliases: [w]}}\nx-c: &base\n  networks: [front]\n';
    expect(await edited(step, file(before, top))).toBe(file(after, top));
  });

  it('declares an external network, under another key if the stack has its own of that name', async () => {
    const before = file('    networks: [front]');
    expect(await edited({ ...step, network: 'edge' }, before)).toBe(
      file('    networks: [front, edge]').concat('  edge:\n    external: true\n'),
    );
    expect(await edited({ ...step, network: 'front' }, before)).toContain(
      'front_external:\n    external: true\n    name: front',
    );
  });

  it("doesn't take along a service that uses its list", async () => {
    const shared = file('    networks: &own [front]').replace('image: redis', 'networks: *own');
    expect(await edited(step, shared)).toBe(shared.replace('[front]', '[front, back]').replace('*own', '[front]'));
  });
});

describe('a correction changes only the address', () => {
  const port = { kind: 'port', service, place: inVariable('DB_HOST'), host: 'db', from: '80', to: '6379' } as const;
  const name = { kind: 'name', service, place: inVariable('DB_HOST'), from: 'dbb', to: 'db' } as const;

  it.each([
    [port, 'environment: [DB_HOST=db:80, OTHER=db:80]', 'environment: [DB_HOST=db:6379, OTHER=db:80]'],
    [
      port,
      'environment: {DB_HOST: db, D_PORT: 80, DB_PORT: 80}',
      'environment: {DB_HOST: db, D_PORT: 80, DB_PORT: 6379}',
    ],
    [port, "environment: {DB_HOST: 'http://db/a'} # 80", "environment: {DB_HOST: 'http://db:6379/a'} # 80"],
    [{ ...port, place: inCommand }, 'command: [run, -h, db, -p, "80"]', 'command: [run, -h, db, -p, "6379"]'],
    [{ ...port, place: { kind: 'ports' } }, 'ports: ["80:80"]', 'ports: ["80:6379"]'],
    [
      { ...port, place: { kind: 'ports' } },
      'ports: [{published: 80, target: 80}]',
      'ports: [{published: 80, target: 6379}]',
    ],
    [name, 'environment: ["DB_HOST=pg://dbb:$PW@dbb/dbb"]', 'environment: ["DB_HOST=pg://dbb:$PW@db/dbb"]'],
    [name, 'environment: {DB_HOST: tasks.dbb}', 'environment: {DB_HOST: tasks.db}'],
  ] as const)('case %#', async (step, before, after) => {
    expect(await edited(step, file(`    ${before}`))).toBe(file(`    ${after}`));
  });
});

describe('labels move under deploy', () => {
  const step = { kind: 'move-labels', service } as const;
  const lines = (text: string) => text.replaceAll('|', '\n').replace(/^/gm, '    ');

  it.each([
    [
      'as a whole, with their comments',
      '# Routes|labels: # here|  # on|  - traefik.enable=true # yes|image: a',
      'image: a|deploy:|  # Routes|  labels: # here|    # on|    - traefik.enable=true # yes',
    ],
    [
      'into a deploy block before them',
      'deploy:|  replicas: 2|labels:|- traefik.enable=true',
      'deploy:|  replicas: 2|  labels:|  - traefik.enable=true',
    ],
    [
      'and leave the other labels',
      'labels:|  team: a|  # on|  traefik.enable: "true"|image: a',
      'labels:|  team: a|image: a|deploy:|  labels:|    # on|    traefik.enable: "true"',
    ],
    [
      'from a list into a map',
      'labels:|  - traefik.enable=true # yes|deploy:|  labels:|    team: a',
      'deploy:|  labels:|    team: a|    traefik.enable: "true" # yes',
    ],
    [
      'in flow style',
      'labels: [team=a, traefik.enable=true]|deploy: {replicas: 2}',
      'labels: [team=a]|deploy: {replicas: 2, labels: [traefik.enable=true]}',
    ],
    ['as an alias', 'image: a|labels: *routes', 'image: a|deploy:|  labels: *routes'],
    [
      'beside an alias of deploy',
      'deploy: *usual|labels: [traefik.enable=true]',
      'deploy:|  <<: *usual|  labels: [traefik.enable=true]',
    ],
  ])('%s', async (_, before, after) => {
    const top = 'x-a: &routes [traefik.enable=true]\nx-b: &usual {replicas: 2}\n';
    expect(await edited(step, file(lines(before), top))).toBe(file(lines(after), top));
  });

  it('in a service on one line', async () => {
    expect(await edited(step, 'services:\n  web: {image: a, labels: [traefik.enable=true]}\n')).toBe(
      'services:\n  web: {image: a, deploy: {labels: [traefik.enable=true]}}\n',
    );
  });

  it('and leave their comment behind if they move into brackets', async () => {
    const before = file(lines('labels:|  - traefik.enable=true # yes|deploy: {replicas: 2}'));
    expect(await edited(step, before)).toBe(file(lines('# yes|deploy: {replicas: 2, labels: [traefik.enable=true]}')));
  });

  it('but not into a service that shares the deploy block', async () => {
    const before = file(lines('labels: [traefik.enable=true]|deploy: &own|  replicas: 2'));
    const after = await edited(step, before.replace('image: redis', 'deploy: *own'));
    expect(after).toContain('  db:\n    deploy:\n      replicas: 2\nnetworks:');
  });
});
