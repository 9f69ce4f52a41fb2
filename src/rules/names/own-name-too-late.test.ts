import { describe, expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

const problems = (service: object, others: object = {}) =>
  problemsOf('own-name-too-late', {
    services: { broker: { image: 'acme/broker', healthcheck: { test: 'ping' }, ...service }, ...others },
  });

const voters = { environment: { QUORUM_VOTERS: '1@broker:9093' } };
const advertised = { environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker:9092' } };

describe('a server that needs its own name to become healthy', () => {
  it.each<[string, object]>([
    ['the voters of its quorum', voters],
    ['the bare host to which it binds', { environment: { BIND_HOST: 'broker' } }],
    ['a flag', { command: 'serve --listen-addr=broker:26257' }],
    ['the advertised address that its check follows', { ...advertised, healthcheck: { test: 'kafka-topics --list' } }],
  ])('is found by %s', (_, service) => {
    expect(problems(service).map(({ marked }) => marked)).toEqual(['broker']);
  });

  it.each<[string, object]>([
    ['it has no health check', { ...voters, healthcheck: undefined }],
    ['its health check is disabled', { ...voters, healthcheck: { disable: true } }],
    ['its health check can’t fail', { ...voters, healthcheck: { test: 'ping || true' } }],
    ['its check doesn’t follow the advertised address', advertised],
    ['only a setting for later has the name', { environment: { BIND: '0.0.0.0', PUBLIC_URL: 'http://broker:80' } }],
    ['the name is its hostname', { ...voters, hostname: 'broker' }],
    ['the name is its hostname in other letters', { environment: { BIND: 'Node1' }, hostname: 'node1' }],
    ['a template may give it that hostname', { ...voters, hostname: '{{.Service.Name}}' }],
    ['extra_hosts has the name', { ...voters, extra_hosts: ['broker:127.0.0.1'] }],
  ])('is not reported if %s', (_, service) => {
    expect(problems(service)).toEqual([]);
  });

  it('is not reported for the name of another service', () => {
    expect(problems({ environment: { QUORUM_VOTERS: '1@peer:9093' } }, { peer: { image: 'x' } })).toEqual([]);
  });

  it('gets a hostname from the quick fix, unless it has another one', () => {
    expect(problems(voters)[0]?.fixed).toContain('hostname: broker\n');
    expect(problems({ ...voters, hostname: 'other' })).toMatchObject([{ fixed: undefined }]);
  });
});
