import { describe, expect, it } from 'vitest';
import { parseCatalogue } from './catalogue-file';
import { hasTrait, imageFacts, likelySoftware } from './facts';
import { withImageRecords } from './images-text';
import type { ImageRecord } from './records';

const digest = (digit: string) => `sha256:${digit.repeat(64)}`;
const exposing = (port: number) => ({ ExposedPorts: { [`${port}/tcp`]: {}, '53/udp': {} } });

describe('the family of an image', () => {
  it.each([
    ['postgres:16.2-alpine', 'postgres', '16', 'catalogue'],
    ['pgvector/pgvector:0.8.0-pg17', 'postgres', '17', 'catalogue'],
    ['timescale/timescaledb:latest-pg15', 'postgres', '15', 'catalogue'],
    ['postgis/postgis:16-3.4', 'postgres', '16', 'catalogue'],
    ['bitnamilegacy/postgresql:15.4.0', 'postgres', '15', 'catalogue'],
    ['acme/pgvector:pg14', 'postgres', '14', 'name'],
    ['percona/percona-server:8.0', 'mysql', '8', 'catalogue'],
    ['docker.elastic.co/elasticsearch/elasticsearch:8.1.0', 'elasticsearch', '8', 'catalogue'],
    // These tags are not the server's version, or the image upgrades its data itself.
    ['citusdata/citus:12.1', 'postgres', undefined, 'catalogue'],
    ['ankane/pgvector:v0.5.1', 'postgres', undefined, 'catalogue'],
    ['pgautoupgrade/pgautoupgrade:17', 'postgres', undefined, 'catalogue'],
    ['postgres:$TAG', 'postgres', undefined, 'catalogue'],
    ['prometheuscommunity/postgres-exporter:v0.15', undefined, undefined, undefined],
    ['', undefined, undefined, undefined],
  ])('%s is %s with the data version %s', (image, ...expected) => {
    const { family, dataVersion } = imageFacts(image);
    expect([family?.value, dataVersion?.value, family?.source.kind]).toEqual(expected);
  });

  it('a part of a name only suggests a proxy, and never for a companion', () => {
    expect(imageFacts('acme/edge-traefik:1').family).toBeUndefined();
    const names = ['acme/edge-traefik:1', 'acme/traefik-forward-auth', 'acme/newton', 'acme/ssh-tunnel'];
    expect(names.map((name) => likelySoftware(imageFacts(name)).role)).toEqual([
      'proxy',
      undefined,
      undefined,
      'tunnel',
    ]);
  });

  it('a description gives an image the family of another, or its own', () => {
    const images = `
      - {name: acme/db, like: 'postgres:15'}
      - {name: acme/kv, software: {family: kv, role: database, traits: [versioned-data]}}`;
    expect(imageFacts('acme/db:2.0', images).dataVersion?.value).toBe('15');
    expect(hasTrait(imageFacts('acme/kv:3', images), 'versioned-data')).toBe(true);
    expect(() => parseCatalogue('- {name: a, software: {role: x}}')).toThrow('software: role must be one of');
  });

  it('a recorded image is recognized by the server that it starts', () => {
    const config = { Entrypoint: ['docker-entrypoint.sh'], Cmd: ['postgres'], Env: ['PG_MAJOR=14'] };
    const images = withImageRecords(undefined, [{ name: 'acme/db:7', source: 'manager', config }]);
    expect(imageFacts('acme/db:7', images).dataVersion).toEqual({ value: '14', source: { kind: 'manager' } });
  });
});

describe('the sources of facts', () => {
  const recorded = `recorded:\n  acme/api:1: {digest: '${digest('1')}', config: ${JSON.stringify(exposing(3))}}\n`;
  const onManager: ImageRecord = { name: 'acme/api:1', source: 'manager', config: exposing(2) };
  const portsOf = (image: string, images?: string) => {
    const { ports } = imageFacts(image, images);
    return [ports?.source.kind, ...(ports?.value ?? [])];
  };

  it('the strongest source decides', () => {
    const described = `images: [{name: acme/api, ports: [1]}]\n${recorded}`;
    expect(portsOf('acme/api:1', withImageRecords(described, [onManager]))).toEqual(['description', 1]);
    expect(portsOf('acme/api:1', withImageRecords(recorded, [onManager]))).toEqual(['manager', 2]);
    expect(portsOf('acme/api:1', recorded)).toEqual(['registry', 3]);
    expect(portsOf('acme/api:1')).toEqual([undefined]);
    expect(portsOf('postgres:16', recorded)).toEqual(['catalogue', 5432]);
  });

  it('a description without ports keeps the recorded ones', () => {
    expect(portsOf('acme/api:1', `images: [{name: acme/api, startTime: 8s}]\n${recorded}`)).toEqual(['registry', 3]);
  });

  it('another tag or digest is only a hint', () => {
    expect(portsOf('acme/api:2', recorded)).toEqual(['other-tag', 3]);
    expect(portsOf(`acme/api:1@${digest('2')}`, recorded)).toEqual(['other-tag', 3]);
    expect(portsOf(`acme/api@${digest('1')}`, recorded)).toEqual(['registry', 3]);
  });

  it('refuses records that are no mapping of images', () => {
    expect(() => parseCatalogue('recorded: [a]')).toThrow('recorded must be a mapping');
    expect(() => parseCatalogue('recorded: {Not An Image: {}}')).toThrow('Not An Image must be the name');
  });
});

it.each([
  ['quay.io/keycloak/keycloak:20.0', false],
  ['quay.io/keycloak/keycloak:26.0', true],
  ['jboss/keycloak', false],
  ['node:18-alpine', true],
  ['node:6-alpine', false],
  ['acme/shop:1', undefined],
])('the list of programs of %s is complete: %s', (image, isComplete) => {
  expect(imageFacts(image).programs?.value.isComplete).toBe(isComplete);
});
