import { expect, it } from 'vitest';
import { loadStack } from '../compose/load';
import { joinNetworkEdits, networksSource } from './join-network';
import { StackView } from './stack-view';

const viewOf = (...texts: string[]) => {
  const files = texts.map((text, index) => ({ name: `${index}.yml`, text }));
  return new StackView(loadStack({ files, folder: '/', env: {} }), 'shop');
};

const start = `networks: {front: {}, back: {}}
x-list: &list [front]
x-map: &map {front: {aliases: [site]}}
x-listing: &listing {networks: *list}
x-mapping: &mapping {networks: {front: {aliases: [site]}}}
services:
  other: {image: nginx, networks: *list}
  web:
    image: nginx
`;

it.each<[string, object]>([
  ['user: a', { default: null, back: null }],
  ['networks: []', { default: null, back: null }],
  ['networks: [front]', { front: null, back: null }],
  ['networks: {front: {aliases: [site]}}', { front: { aliases: ['site'] }, back: {} }],
  ['networks: *list', { front: null, back: null }],
  ['networks: *map', { front: { aliases: ['site'] }, back: {} }],
  ['<<: *listing', { front: null, back: null }],
  ['<<: *mapping', { front: { aliases: ['site'] }, back: {} }],
])('a service with "%s" joins a network, keeps its others, and changes no other service', (line, networks) => {
  const text = `${start}    ${line}\n`;
  const edited = joinNetworkEdits(viewOf(text), 'web', 'back').reduceRight(
    (whole, edit) => whole.slice(0, edit.start) + edit.text + whole.slice(edit.end),
    text,
  );

  const { services } = viewOf(edited).config;
  expect(services.web?.networks).toEqual(networks);
  expect(services.other?.networks).toEqual({ front: null });
  expect(edited.startsWith(start.slice(0, start.indexOf('  web:')))).toBe(true);
});

it('the edit belongs in the file that lists the service’s networks, or else in the last one', () => {
  const override = 'services: {web: {user: a}}';

  expect(networksSource(viewOf(`${start}    networks: [front]\n`, override), 'web').name).toBe('0.yml');
  expect(networksSource(viewOf(start, override), 'web').name).toBe('1.yml');
});
