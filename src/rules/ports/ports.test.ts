import { describe, expect, it } from 'vitest';
import { isReported, problemsOf } from '../check/testing/problems';

const ingress = { target: 80, published: 8080 };
const host = { ...ingress, mode: 'host' };
const publishing = (...ports: object[]) => ({ image: 'nginx', ports });

describe('a port conflict', () => {
  const messagesOf = (services: object) => problemsOf('port-conflict', { services }).map(({ message }) => message);

  it('spares two services only if both use the host mode, or let the swarm choose the number', () => {
    const chosen = publishing({ target: 80, published: 0 });

    expect(messagesOf({ a: publishing(host), b: publishing(host) })).toEqual([]);
    expect(messagesOf({ a: chosen, b: chosen })).toEqual([]);
    expect(messagesOf({ a: publishing(host), b: publishing(ingress) })).toEqual([
      'Port 8080/tcp is already published by "a".',
    ]);
  });

  it('arises within one service in the host mode too', () => {
    expect(messagesOf({ a: publishing(host, { ...host, target: 81 }) })).toEqual([
      '"a" publishes port 8080/tcp twice.',
    ]);
  });

  it.each([
    ['ingress', 'tcp', host, true],
    ['host', 'tcp', ingress, true],
    ['host', 'tcp', host, false],
    ['ingress', 'udp', ingress, false],
  ])('with a running %s port for %s and %j is %s', (PublishMode, Protocol, port, isConflict) => {
    const Ports = [{ PublishMode, Protocol, PublishedPort: 8080, TargetPort: 80 }];
    const cluster = { services: [{ ID: 'other', Spec: { Name: 'other', TaskTemplate: {}, EndpointSpec: { Ports } } }] };

    expect(isReported('port-conflict', { services: { web: publishing(port) } }, { cluster })).toBe(isConflict);
  });
});

describe('a port on which the image doesn’t listen', () => {
  it('is no fault if an unset variable may change the settings', () => {
    const db = { image: 'postgres:17', ports: ['5433:5433'] };

    expect(isReported('port-not-served', { services: { db } })).toBe(true);
    expect(isReported('port-not-served', { services: { db: { ...db, command: '$START' } } })).toBe(false);
  });

  it('gets no fix that would send TLS to a plain port', () => {
    const calling = (API_URL: string) =>
      problemsOf('port-not-served', {
        services: { api: { image: 'nginx' }, web: { image: 'shop', environment: { API_URL } } },
      });

    expect(calling('http://api:8443')).toMatchObject([{ fixed: expect.stringContaining('http://api:80\n') }]);
    expect(calling('https://api:8443')).toMatchObject([{ fixed: undefined }]);
    expect(calling('http://api')).toEqual([]);
  });
});
