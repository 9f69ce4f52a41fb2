import { describe, expect, it } from 'vitest';
import { readDescription } from '../../simulation/daemon/images/description';
import { readCluster } from '../checks';
import { english } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import type { LiveCluster } from './facts';
import type { Occurrence } from './index';
import {
  complete,
  guessStackName,
  hints,
  hover,
  imageAt,
  imageKeys,
  outline,
  rename,
  StackSymbols,
  stackKeys,
  statedStackName,
} from './index';

const text = `x-common: &common
  networks: [back]
services:
  web:
    image: nginx
    networks: [front, back]
    environment:
      DB_HOST: db
      API_URL: http://api:8080/v1
      CACHE_BACKEND: db
      PEERS_ADDR: tasks.web
    secrets: [key]
    configs:
      - source: site
        target: /etc/site
    depends_on: [db]
    deploy:
      replicas: 3
      update_config:
        order: start-first
      placement:
        constraints:
          - node.labels.zone == a
  db:
    <<: *common
    image: postgres
    volumes:
      - data:/var/lib/postgresql/data
      - ./init:/init
  api:
    image: api
    networks:
      back:
        aliases: [rest]
    command: ["serve", "--upstream", "http://rest:80", "http://shop_db.shop_back:1"]
networks:
  front:
  back:
    ipam: {config: [{subnet: 10.9.0.0/28}]}
volumes:
  data:
secrets:
  key: {file: ./key}
configs:
  site: {external: true}
`;

function symbolsOf(source: string, name?: string): StackSymbols {
  const loaded = loadStack({ files: [{ name: 's.yml', text: source }], folder: '/here', env: {}, keepUnset: true });
  return new StackSymbols(new StackView(loaded, name));
}

const symbols = symbolsOf(text);
/** Returns an offset inside the nth occurrence of a text, counting from 1. */
function at(what: string, nth = 1, source = text): number {
  let offset = -1;
  for (let i = 0; i < nth; i++) offset = source.indexOf(what, offset + 1);
  expect(offset, what).toBeGreaterThanOrEqual(0);
  return offset + 1;
}
const lineOf = ({ start }: { readonly start: number }) => text.slice(0, start).split('\n').length;
const linesOf = (places: readonly Occurrence[]) => places.map(({ range }) => lineOf(range));

function renamed(source: string, offset: number, to: string): string {
  const result = rename(symbolsOf(source), offset, to);
  if (result.refusal) throw new Error(english(result.refusal));
  return [...result.edits]
    .sort((a, b) => b.start - a.start)
    .reduce((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), source);
}

describe('navigating and renaming the names in a stack file', () => {
  it('Go to Definition resolves names in a stack file, also inside strings (DISC-50, DISC-51)', () => {
    const definition = (offset: number) => linesOf(symbols.definitions(symbols.at(offset)!))[0];
    expect(definition(at('db\n      API'))).toBe(24);
    expect(definition(at('api:8080'))).toBe(30);
    expect(definition(at('front, back'))).toBe(37);
    expect(definition(at('data:/var'))).toBe(41);
    expect(definition(at('site\n'))).toBe(45);
    expect(definition(at('rest:80'))).toBe(34);
    expect(symbols.at(at('./init'))).toBeUndefined();
    expect(symbols.at(at('postgres'))).toBeUndefined();
  });

  it('Find References lists each use of a service or network exactly once', () => {
    expect(linesOf(symbols.occurrencesOf({ kind: 'service', name: 'db' }))).toEqual([8, 10, 16, 24, 35]);
    expect(linesOf(symbols.occurrencesOf({ kind: 'network', name: 'back' }))).toEqual([2, 6, 33, 38]);
  });

  it('renaming a service changes all its uses and nothing else', () => {
    const changed = renamed(text, at('db:\n    <<'), 'store');
    expect(changed).toBe(
      text
        .replace('DB_HOST: db', 'DB_HOST: store')
        .replace('CACHE_BACKEND: db', 'CACHE_BACKEND: store')
        .replace('[db]', '[store]')
        .replace('  db:\n', '  store:\n')
        .replace('shop_db', 'shop_store'),
    );
    expect(renamed(text, at('tasks.web') + 7, 'www')).toBe(
      text.replace('tasks.web', 'tasks.www').replace('  web:', '  www:'),
    );
  });

  it('renaming a service marks an edit as unsure if the word may mean something else', () => {
    const result = rename(symbols, at('db:\n    <<'), 'store');
    const unsure = result.refusal ? [] : result.edits.filter((edit) => !edit.isSure);
    expect(unsure.map(lineOf)).toEqual([10]);
  });

  it('rename refuses a name that is taken or invalid, and a name that is written with a variable', () => {
    const refusal = (source: string, offset: number, to: string) => {
      const result = rename(symbolsOf(source), offset, to);
      return result.refusal && english(result.refusal);
    };
    expect(refusal(text, at('web:'), 'db')).toBe('"db" exists already.');
    expect(refusal(text, at('web:'), 'a b')).toMatch(/isn’t a valid name/);
    expect(refusal(text, at('image'), 'x')).toMatch(/can’t rename the text/);
    const open = `services:\n  a: {image: x, networks: ["\${N:-n}"]}\nnetworks:\n  n:\n`;
    expect(refusal(open, open.lastIndexOf('n:'), 'm')).toBe(
      'Line 2 spells "n" with a variable or an escape sequence. Write the plain name there before you rename it.',
    );
  });

  it('renaming a quoted name keeps its quotes', () => {
    const quoted = `services:\n  "a": {image: x, networks: ['n']}\nnetworks:\n  "n": {}\n`;
    expect(renamed(quoted, quoted.lastIndexOf('n'), 'm')).toBe(quoted.replace("'n'", "'m'").replace('"n"', '"m"'));
  });
});

const cluster: LiveCluster = {
  ...readCluster(`nodes:
  - {name: one, role: manager, labels: {zone: a}}
  - {name: two, labels: {zone: b}}
  - {name: three, labels: {zone: a}}
networks: [shared]
`),
  tasksOf: () => [],
};

describe('completion of values in a stack file', () => {
  const labels = (typed: string, before = text) => {
    const source = before.replace('    depends_on: [db]\n', `${typed}\n`);
    const offset = source.indexOf(typed) + typed.length;
    return complete(source, offset, symbols, cluster).map(({ label }) => label);
  };

  it("completion offers the file's networks, secrets, configs and volumes where a service uses them", () => {
    expect(labels('    networks: [front, ba')).toEqual(['front', 'back']);
    expect(labels('    networks:\n      - ')).toEqual(['front', 'back']);
    expect(labels('    secrets:\n    - ')).toEqual(['key']);
    expect(labels('    configs:\n      - source: ')).toEqual(['site']);
    expect(labels('    volumes:\n      - ')).toEqual(['data']);
    expect(labels('    image: ')).toEqual([]);
    expect(labels('    # networks: [')).toEqual([]);
  });

  it('completion offers resolvable service names in variables that hold a host (DISC-51)', () => {
    expect(labels('    environment:\n      REDIS_HOST: ')).toEqual(['tasks.web', 'db', 'api']);
    expect(labels('    environment:\n      - REDIS_HOST=d')).toContain('db');
    expect(labels('    environment:\n      X: postgres://me:secret@')).toContain('db');
    expect(labels('    environment:\n      COLOR: ')).toEqual([]);
  });

  it('completion omits services that share no network with the edited service', () => {
    const source = `services:
  far: {image: a, networks: [x]}
  near: {image: b, networks: [y]}
  me:
    image: c
    networks: [y]
    environment:
      DB_HOST: `;
    const found = complete(source, source.length, symbolsOf(source), cluster);
    expect(found.map(({ label }) => label)).toEqual(['near']);
  });

  it("completion offers the cluster's roles, labels and host names in placement rules", () => {
    const found = labels('    deploy:\n      placement:\n        constraints:\n          - node.');
    expect(found).toEqual([
      'node.role == manager',
      'node.role == worker',
      'node.labels.zone == a',
      'node.labels.zone == b',
      'node.hostname == one',
      'node.hostname == two',
      'node.hostname == three',
    ]);
    expect(labels('    deploy:\n      placement:\n        preferences:\n          - spread: ')).toEqual([
      'node.labels.zone',
    ]);
  });

  it('a completion replaces the text that is already typed', () => {
    const source = 'services:\n  a:\n    networks: [fr';
    const [first] = complete(source, source.length, symbols);
    expect(source.slice(first!.range.start, first!.range.end)).toBe('fr');
  });
});

describe('completion of keys in a stack file', () => {
  const keys = (source: string) => {
    const offset = source.indexOf('|');
    return stackKeys(source.replace('|', ''), offset);
  };
  const names = (source: string) => keys(source).map(({ label }) => label);

  it('completion offers the keys that are valid at the cursor, with an explanation and the colon', () => {
    const [healthcheck] = keys('services:\n  web:\n    image: nginx\n    hea|').filter(
      ({ label }) => label === 'healthcheck',
    );
    expect(english(healthcheck!.detail)).toMatch(/healthy/);
    expect(healthcheck!.insert).toBe('healthcheck:\n  ');
    expect(names('serv|')).toContain('services');
    expect(names('services:\n  web:\n    deploy:\n      update_config:\n        |')).toContain('parallelism');
    expect(names('services:\n  web:\n    ports:\n      - target: 80\n        pub|')).toEqual([
      'mode',
      'published',
      'protocol',
    ]);
    expect(names('services:\n  web:\n    ports:\n      - tar|')).toContain('target');
    expect(names('networks:\n  front:\n    |')).toContain('attachable');
  });

  it('completion and hover cover the keys of x-swarmscope, and the simulation accepts each offered key', () => {
    const below = 'services:\n  web:\n    image: acme/shop\n    ';
    const offered = (source: string) => imageKeys(source, source.length).map(({ label }) => label);
    expect(offered(below)).toEqual(['x-swarmscope']);
    const all = offered(`${below}x-swarmscope:\n      `);
    expect(all).toContain('needs');
    for (const key of all) {
      const said = () => readDescription({ [key]: null }, 'x', 'acme/shop');
      expect(said).not.toThrow();
    }
    expect(offered(`${below}x-swarmscope:\n      needs: [db]\n      `)).not.toContain('needs');
    expect(offered('networks:\n  front:\n    ')).toEqual([]);
    const file = `${below}x-swarmscope:\n      startTime: 8s\n  db:\n    image: acme/db\n`;
    const symbols = symbolsOf(file);
    const said = (text: string) => hover(symbols, file.indexOf(text))?.lines.map(english).join();
    expect(said('x-swarmscope')).toMatch(/Docker ignores/);
    expect(said('startTime')).toMatch(/accepts connections/);
    expect(imageAt(symbols, file.indexOf('acme/db'))?.image).toBe('acme/db');
    expect(imageAt(symbols, file.indexOf('acme/shop'))).toBeUndefined();
  });

  it("completion omits keys that are present, ignored by a swarm, or too new for the file's version", () => {
    const service = names('version: "3.2"\nservices:\n  web:\n    |\n    image: nginx\n  db:\n    command: x');
    expect(service).toContain('command');
    for (const key of ['image', 'build', 'links', 'depends_on', 'configs']) expect(service).not.toContain(key);
  });

  it('completion offers no keys where a name or a value belongs', () => {
    expect(names('services:\n  |')).toEqual([]);
    expect(names('services:\n  web:\n    image: ng|')).toEqual([]);
    expect(names('services:\n  web:\n    environment:\n      D|')).toEqual([]);
  });
});

const said = (offset: number, of = symbols, live = cluster) => {
  const found = hover(of, offset, live);
  return found && { title: found.title, text: found.lines.map(english).join('\n') };
};

describe('hovers in a stack file', () => {
  it('the hover of a service shows which services can resolve it, and where its tasks would run', () => {
    const web = said(at('web:'), symbolsOf(text, 'shop'))!;
    expect(web.title).toBe('shop_web');
    expect(web.text).toContain('On the network back, the names web, tasks.web resolve from these services: db, api');
    expect(web.text).toContain('Tasks would run on one, three');
  });

  it('the hover of a deployed service shows its nodes and its virtual IP', () => {
    const networks = [
      { ...cluster.networks![0]!, Id: 'n1', Name: 'shop_back', IPAM: { Config: [{ Subnet: '10.0.7.0/24' }] } },
    ];
    const service = {
      ID: 's1',
      Spec: { Name: 'shop_db', Labels: { 'com.docker.stack.namespace': 'shop' }, TaskTemplate: {} },
      Endpoint: { VirtualIPs: [{ NetworkID: 'n1', Addr: '10.0.7.2/24' }] },
    };
    const live = {
      ...cluster,
      networks,
      services: [service],
      tasksOf: (id: string) => (id === 's1' ? [{ NodeID: 'two', Status: { State: 'running' } }] : []),
    } as unknown as LiveCluster;
    const shop = symbolsOf(text, 'shop');
    expect(said(at('db\n      API'), shop, live)!.text).toMatch(
      /Virtual IP on back: 10\.0\.7\.2\n(?:.*\n)*Currently runs on two/,
    );
    expect(said(at('back:\n    ipam'), shop, live)!.text).toContain('Subnet 10.0.7.0/24');
  });

  it('the hover explains an update\'s order, and shows nothing for an obvious key such as "image"', () => {
    expect(said(at('order: start'))?.text).toMatch(/"start-first" keeps the old task until the new one runs/);
    expect(said(at('image: nginx'))).toBeUndefined();
  });

  it.each(['deploy', 'update_config', 'rollback_config', 'resources', 'limits', 'memory', 'placement', 'replicas'])(
    'the key "%s" of a deployment has a hover',
    (key) => {
      const file = `services:
  web:
    image: nginx
    deploy:
      replicas: 2
      update_config: {}
      rollback_config: {}
      placement: {}
      resources:
        limits:
          memory: 1G
`;
      expect(hover(symbolsOf(file), file.indexOf(`${key}:`))?.lines).toHaveLength(1);
    },
  );

  it('the hover of a network shows how many addresses it needs (ALLOC-30, ALLOC-40, ALLOC-42)', () => {
    // Needed: 5 tasks, 3 virtual IPs and 3 nodes. The network, broadcast and gateway addresses take 3 of the 16.
    expect(said(at('back:\n    ipam'))?.text).toContain('These services need 11 of the network’s 13 addresses');
  });
});

it('inlay hints show the fitting nodes after "replicas", and the used addresses after a nearly full network', () => {
  const found = hints(symbols, cluster).map(({ offset, text: hint }) => [
    text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset).trim(),
    english(hint),
  ]);
  expect(found).toEqual([
    ['replicas: 3', '# fits on 2 of 3 nodes'],
    ['back:', '# needs 11 of 13 addresses'],
  ]);
});

it("the outline lists a stack file's sections and the names that each declares", () => {
  const entries = outline(symbols.view).map(({ name, children }) => [name, ...children.map((child) => child.name)]);
  expect(entries).toEqual([
    ['services', 'web', 'db', 'api'],
    ['networks', 'front', 'back'],
    ['volumes', 'data'],
    ['secrets', 'key'],
    ['configs', 'site'],
  ]);
});

it("statedStackName infers the stack's name from prefixed names such as shop_web", () => {
  const text =
    'services: {web: {image: x}, shop_db: {image: x}}\nnetworks: {front: {}, edge: {external: true}, a_default: {external: true}}\n';
  const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/here', env: {} });
  const named = (...texts: string[]) => statedStackName(texts, config);
  expect(named('proxy_pass http://shop_web:80;')).toBe('shop');
  expect(named('  - traefik.docker.network=shop_front')).toBe('shop');
  expect(named('network=shop_default network=a_default')).toBe('shop');
  expect(named('URL: "postgres://me:x@my_shop_shop_db/x"')).toBe('my_shop');
  expect(named('http://shop_db:1 network=a_edge DATA_web: /data_web')).toBeUndefined();
  expect(named('http://a_web', 'http://b_web')).toBeUndefined();
});

it("guessStackName uses the file's name, or the folder's if the file has a generic name", () => {
  const names = [
    '/a/shop-stack.yml',
    '/a/shop/docker-compose.yml',
    'C:\\x\\My App\\stack.yaml',
    '/a/docker-stack.shop.yml',
  ];
  expect(names.map((name) => guessStackName(name))).toEqual(['shop', 'shop', 'My-App', 'shop']);
  expect(guessStackName('a-long-name-of-a-folder/stack.yml', ['s'.repeat(50)])).toBe('a-long-name');
});
