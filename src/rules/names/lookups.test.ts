import { describe, expect, it } from 'vitest';
import { isReported } from '../check/testing/problems';

const calling = (host: string, more = {}) => ({
  image: 'shop',
  environment: { API_URL: `http://${host}:8080` },
  ...more,
});

describe('a name that no service has', () => {
  it('is unknown, unless the service is on the node’s network', () => {
    const networks = { outside: { external: true, name: 'host' } };
    const onHost = calling('billing', { networks: ['outside'] });

    expect(isReported('unknown-name', { services: { web: calling('billing') } })).toBe(true);
    expect(isReported('unknown-name', { services: { web: onHost }, networks })).toBe(false);
  });

  it('isn’t a problem in a command that only stores it', () => {
    const web = calling('billing', { image: 'traefik:1.7', command: ['storeconfig'] });
    expect(isReported('unknown-name', { services: { web } })).toBe(false);
  });

  it('is reported on a shared network only if it resembles a service’s name', () => {
    const networks = { edge: { external: true } };
    const isUnknown = (host: string) =>
      isReported('unknown-name', {
        services: { web: calling(host, { networks: ['edge'] }), billing: { image: 'shop', networks: ['edge'] } },
        networks,
      });

    expect(isUnknown('biling')).toBe(true);
    expect(isUnknown('payments')).toBe(false);
  });
});

it.each([{ extra_hosts: ['billing:192.0.2.1'] }, { hostname: 'billing' }])('%j gives a service the name', (more) => {
  expect(isReported('unknown-name', { services: { web: calling('billing', more) } })).toBe(false);
});

it('a name with a dot is usually public', () => {
  expect(isReported('unknown-name', { services: { web: calling('billing.corp') } })).toBe(false);
});
