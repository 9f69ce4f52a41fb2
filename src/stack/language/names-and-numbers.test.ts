// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files use this syntax for variables
import { describe, expect, it } from 'vitest';
import { english } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import { complete, completeImage, expectsHost, hints, hover, StackSymbols } from './index';

const viewOf = (text: string, name = 'shop') =>
  new StackView(loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {}, keepUnset: true }), name);
const symbolsOf = (text: string) => new StackSymbols(viewOf(text));

const start = 'services:\n  cache: {image: redis:7}\n  main-db: {image: "acme/db:${TAG}"}\n  web:\n';

describe('completion of images', () => {
  const blog = viewOf('services: {site: {image: ghost:5}, cache: {image: redis:7}}', 'blog');
  const offered = (end: string) => completeImage(start + end, (start + end).length, viewOf(start + end), [blog]);

  it('offers the project’s images as they are written, and then the catalogue’s', () => {
    const found = offered('    image: acme/w');
    expect(found.slice(0, 3).map(({ label, detail }) => `${label}: ${english(detail)}`)).toEqual([
      'redis:7: image of cache',
      'acme/db:${TAG}: image of main-db',
      'ghost:5: image of blog_site',
    ]);

    const labels = found.map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(['postgres', 'grafana/grafana']));
    expect(labels).not.toContain('acme/w');
    expect(found[0]?.range.start).toBe(`${start}    image: `.length);
  });

  it.each(['    image:', '    ima', '    user: ', '    labels:\n      image: ', '    image: a # '])(
    'offers none after %j',
    (end) => {
      expect(offered(end)).toEqual([]);
    },
  );
});

it.each([
  ['\n      MAIN_DB_HOST: ', ['main-db', 'cache']],
  ['\n      - "MAIN_DB_HOST=', ['main-db', 'cache']],
  [' {A: b, CACHE_HOST: ', ['cache', 'main-db']],
  [' {CACHE_HOST: cache, ', []],
  ['\n      MAIN_DB_HOST:', []],
  ['\n      ', []],
])('after "environment:" and %j, completion offers %j', (end, expected) => {
  const text = `${start}    environment:${end}`;
  const symbols = symbolsOf(`${start}    image: nginx`);

  expect(complete(text, text.length, symbols).map(({ label }) => label)).toEqual(expected);
  expect(expectsHost(text, text.length)).toBe(expected.length > 0);
});

const services = `services:
  web: {image: a, networks: [front, back, shared]}
  db: {image: b, networks: [back]}
`;

it('a hint is a comment at the end of its line, and names its network if the line has several', () => {
  const shown = (networks: string) =>
    hints(symbolsOf(services + networks)).reduceRight(
      (text, { offset, text: hint }) => `${text.slice(0, offset)} ${english(hint)}${text.slice(offset)}`,
      services + networks,
    );

  const small = (bits: number) => `{ipam: {config: [subnet: 10.1.${bits}.0/${bits}]}}`;
  expect(shown(`networks:\r\n  front: {}\r\n  back: ${small(29)}\r\n`)).toContain(
    `front: {}\r\n  back: ${small(29)} # needs 5 of 5 addresses\r\n`,
  );
  expect(shown(`networks: {front: ${small(30)}, back: ${small(29)}}`)).toContain(
    '}} # front needs 3 addresses, but has only 1; back needs 5',
  );
  expect(shown('networks: {back: {ipam: {config: [subnet: 10.1.0.0/30]}}}')).toContain(
    '# needs 5 addresses, but has only 1',
  );
});

it('hovers speak of one service or task in the singular, and of several in the plural', () => {
  const text = `${services}networks:\n  front:\n  back:\n  shared: {external: true}\n  spare: {external: true}\n`;
  const said = (name: string) =>
    hover(symbolsOf(text), text.indexOf(`  ${name}:`) + 3)
      ?.lines.map(english)
      .join('\n');

  expect(said('front')).toContain('web is this stack’s only service on this network\nIt needs 3 of');
  expect(said('back')).toContain('web, db can reach each other by name on this network\nThese services need 5 of');
  expect(said('spare')).toMatch(/^No service of this stack joins this network.\nCreate/);
  expect(said('db')).toContain(
    'resolve from the service web\nThe name resolves to a virtual IP that leads to the task.',
  );
});
