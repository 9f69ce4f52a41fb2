import { describe, expect, it } from 'vitest';
import { english } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import { memoryDisk } from '../project/testing/memory-disk';
import { readRoutesTexts, traefikProjectOf, traefikSetupsFor } from '../proxies/traefik-names';
import { hover } from './hover';
import { StackSymbols } from './symbols';
import { completeTraefikLabel, hoverTraefikLabel, traefikDefinitions, traefikLabelAt } from './traefik-labels';

const viewOf = (name: string, text: string) =>
  new StackView(loadStack({ files: [{ name: `${name}.yml`, text }], folder: '/repo', env: {}, keepUnset: true }), name);

const networks = 'networks: {edge: {external: true}, back: {}, other: {}}\n';
const proxy = (tag: string) => `${networks}services:
  traefik:
    image: traefik:${tag}
    command: [--entrypoints.web.address=:80, --certificatesresolvers.le.acme.email=a, --providers.file.directory=/rules]
    networks: [edge]
    volumes: ["./dynamic:/rules"]
    deploy: {labels: [traefik.http.middlewares.zip.compress=true, traefik.http.services.api.loadbalancer.server.port=1]}
  shop:
    image: nginx
    deploy: {labels: [traefik.http.routers.namesake.tls=true]}
`;
const disk = memoryDisk({
  'dynamic/a.yml': `
http:
  middlewares: {auth: {basicAuth: {users: [a]}}}
  serversTransports: {lax: {insecureSkipVerify: true}}
tls: {options: {modern: {sniStrict: true}}}
`,
});

/** A stack whose service has a label. `|` marks the cursor. */
const shop = (label: string) => `${networks}services:
  shop:
    image: nginx
    networks: [back, edge]
    deploy:
      labels:
        ${label.startsWith('-') ? '- traefik.http.routers.front.tls=true' : ''}
        ${label}
`;

async function at(marked: string, tag = 'v3.6') {
  const text = marked.replace('|', '');
  const view = viewOf('shop', text);
  const other = viewOf('proxy', proxy(tag));
  const setups = traefikSetupsFor(view, [other], new Map());
  const project = traefikProjectOf([other, view], setups, await readRoutesTexts(setups, disk));
  return [text, marked.indexOf('|'), view, project] as const;
}

const proposals = async (marked: string, tag?: string) => completeTraefikLabel(...(await at(marked, tag)));
const offersIn = async (marked: string, tag?: string) =>
  (await proposals(marked, tag)).map(({ insert, label }) => insert ?? label);
const offers = (label: string, tag?: string) => offersIn(shop(label), tag);

it.each<[string, object | undefined]>([
  ['services:\n  a:\n    labels:\n      - traefik.', { service: 'a', isOfContainers: true, separator: '=' }],
  [
    'services:\n  a:\n    deploy:\n      labels:\n        tra',
    { service: 'a', isOfContainers: false, separator: ': ' },
  ],
  ['x-web-labels:\n  traefik.enable: t', { service: '', key: 'traefik.enable', value: 't' }],
  ['x-a:\n  b:\n    labels:\n      - traefik.', { service: '', isOfContainers: false }],
  ['services:\n  a:\n    environment:\n      - traefik.', undefined],
  ['services:\n  a:\n    labels:\n      - com.', undefined],
  ['services:\n  a:\n    labels:\n      - tra=', undefined],
  ['x-settings:\n  - traefik.', undefined],
  ['volumes:\n  a:\n    labels:\n      - traefik.', undefined],
])('the end of %j is in the label %j', (text, label) => {
  expect(traefikLabelAt(text, text.length)).toEqual(label && expect.objectContaining(label));
});

describe('completion', () => {
  it.each([
    ['- tra|', ['traefik.']],
    ['- tra|.enable=true', []],
    ['- com.example.|', []],
    ['- traefik.htp.|', []],
    ['- traefik.http.|', ['middlewares.', 'routers.', 'services.']],
    ['- traefik.http.r|.a.tls=true', ['middlewares', 'routers', 'services']],
    ['- traefik.http.routers.|', ['front.', 'shop.', 'namesake.']],
    ['- traefik.http.routers.|.tls=true', ['front', 'shop', 'namesake']],
    ['- traefik.http.middlewares.|', ['shop.', 'zip.']],
    ['- traefik.tls.stores.|', []],
    ['- traefik.http.middlewares.a.plugin.|', []],
    ['- traefik.http.middlewares.a.stripprefix.|', ['forceslash=', 'prefixes=']],
    ['- traefik.http.routers.a.tls.|', ['certresolver=', 'domains[0].', 'options=']],
    ['traefik.swarm.|', ['lbswarm: ', 'network: ']],
  ])('of the key %s offers %j', async (label, expected) => {
    expect(await offers(label)).toEqual(expected);
  });

  it.each([
    ['- traefik.http.routers.a.middlewares=zip,|', ['zip', 'auth@file']],
    ['- traefik.http.routers.a.service=|', ['api', 'api@internal', 'noop@internal', 'ping@internal']],
    ['- traefik.http.routers.a.tls.options=|', ['modern@file']],
    ['- traefik.http.services.a.loadbalancer.serverstransport=|', ['lax@file']],
    ['- "traefik.http.routers.a.entrypoints=|"', ['web']],
    ['traefik.http.routers.a.tls.certresolver: l|', ['le']],
    ['- traefik.swarm.network=|', ['edge', 'shop_back']],
    ['- traefik.enable=|', ['true', 'false']],
    ['- traefik.http.routers.a.tls=|', ['true', 'false']],
    ['traefik.enable: |', ['"true"', '"false"']],
    ['traefik.enable: "t|"', ['true', 'false']],
    ['- traefik.http.routers.a.priority=|', []],
    ['- traefik.novelty=|', []],
    ['- traefik.http.routers.a.rule=Host(`|', []],
  ])('of the value %s offers %j', async (label, expected) => {
    expect(await offers(label)).toEqual(expected);
  });

  it.each([
    ['- traefik.http.routers.a.|', 'v3.6', 'rulesyntax=', true],
    ['- traefik.http.routers.a.|', 'v2.11', 'rulesyntax=', false],
    ['- traefik.http.routers.a.|', 'v3.6', 'tls=', true],
    ['- traefik.http.routers.a.|', 'v3.6', 'tls.', true],
    ['- traefik.http.routers.a.middlewares=|', 'v2.11', 'zip', true],
    ['- traefik.http.routers.a.rule=|', 'v3.6', 'PathRegexp(`', true],
    ['- traefik.http.routers.a.rule=|', 'v2.11', 'PathRegexp(`', false],
    ['- traefik.tcp.routers.a.rule=|', 'v3.6', 'HostSNI(`', true],
  ])('of %s under %s offers %s: %s', async (label, tag, word, expected) => {
    expect((await offers(label, tag)).includes(word)).toBe(expected);
  });

  it('adds the provider to a name that a container’s label takes from a service', async () => {
    const text = 'services:\n  a:\n    labels:\n      - traefik.http.routers.a.middlewares=|\n';
    expect(await offersIn(text)).toEqual(['zip@swarm', 'auth@file']);
  });

  it('offers all networks and no service’s name in a shared block', async () => {
    const shared = (label: string) => `${networks}x-labels:\n  - ${label}\nservices: {}\n`;

    expect(await offersIn(shared('traefik.swarm.network=|'))).toEqual(['edge', 'shop_back', 'shop_other']);
    expect(await offersIn(shared('traefik.http.middlewares.|'))).toEqual(['zip.']);
  });

  it.each([
    ['- traefik.swarm.network=|', ['shared with Traefik', 'a network of this service']],
    ['- traefik.http.routers.a.middlewares=|', ['defined by traefik in proxy.yml', 'defined in dynamic/a.yml']],
  ])('of %s says where each name comes from', async (label, details) => {
    expect((await proposals(shop(label))).map(({ detail }) => detail && english(detail))).toEqual(details);
  });

  it.each([
    ['- traefik.http.rou|ters.a.tls=true', 'routers'],
    ['- traefik.http.routers.a.middlewares=zip,au|th@file', 'auth@file'],
  ])('of %s replaces %s', async (label, word) => {
    const [first] = await proposals(shop(label));
    expect(shop(label).replace('|', '').slice(first?.range.start, first?.range.end)).toBe(word);
  });
});

describe('a hover', () => {
  function lines(label: string) {
    const marked = shop(label);
    return hoverTraefikLabel(marked.replace('|', ''), marked.indexOf('|'))?.lines.map(english);
  }

  it('explains a key, its value and its versions', () => {
    expect(lines('- traefik.http.middlewares.a.ratelimit.per|iod=1s')).toEqual([
      'Limits the number of requests of each client in a period.',
      'The value of "period" is a time such as 10s.',
      'It came with Traefik 2.2.0.',
    ]);
  });

  it('of the editor explains a label too', async () => {
    const [, offset, view] = await at(shop('- traefik.ena|ble=true'));
    expect(hover(new StackSymbols(view), offset)?.lines.map(english).join()).toContain('Lets Traefik read');
  });

  it.each(['- traefik.enable=tr|ue', '- traefik.nov|elty=1', '- com.exa|mple=1'])('says nothing at %s', (label) => {
    expect(lines(label)).toBeUndefined();
  });
});

it.each([
  ['middlewares=z|ip,auth@file', ['proxy.yml zip']],
  ['middlewares=zip,au|th@file', ['/repo/dynamic/a.yml auth']],
  ['middlewares=au|th', []],
  ['service=z|ip', []],
  ['middle|wares=zip', []],
])('the definition of %s is %j', async (label, expected) => {
  const found = traefikDefinitions(...(await at(shop(`- traefik.http.routers.a.${label}`))));
  const places = found.map(({ file, locate }) => {
    const { text, range } = locate();
    return `${file} ${text.slice(range.start, range.end)}`;
  });
  expect(places).toEqual(expected);
});
