import { describe, expect, it } from 'vitest';
import { isReported, problemsOf } from '../check/testing/problems';

describe('an external object that the swarm lacks', () => {
  const cluster = { configs: [], networks: [] };
  const configs = { account: { external: true } };

  it.each([
    [{ configs: ['account'] }, true],
    [{ credential_spec: { config: 'account' } }, true],
    [{ configs: ['$WHICH'] }, true],
    [{}, false],
  ])('is missed by a service with %j: %s', (settings, isMissed) => {
    const services = { web: { image: 'nginx', ...settings } };
    expect(isReported('missing-object', { services, configs }, { cluster })).toBe(isMissed);
  });

  it('differs from a network that only one node has', () => {
    const stack = { services: { web: { image: 'nginx', networks: ['edge'] } }, networks: { edge: { external: true } } };
    const messagesOf = (...networks: object[]) =>
      problemsOf('missing-object', stack, { cluster: { networks } }).map(({ message }) => message);

    expect(messagesOf()).toEqual([expect.stringContaining('has no network')]);
    expect(messagesOf({ name: 'edge', scope: 'local', driver: 'bridge' })).toEqual([
      expect.stringContaining('on one node only'),
    ]);
    expect(messagesOf({ name: 'edge' })).toEqual([]);
  });
});

describe('a secret with a mode', () => {
  const judge = (user: string, reference: object) =>
    problemsOf('unreadable-secret', {
      services: { web: { image: 'shop', user, secrets: [{ source: 'key', ...reference }] } },
      secrets: { key: { external: true } },
    });

  it('gets a new owner only if the owner may read it', () => {
    expect(judge('1000:1000', { mode: 0o400 })).toMatchObject([{ fixed: expect.stringContaining('uid') }]);
    expect(judge('1000:1000', { mode: 0o040 })).toMatchObject([{ fixed: undefined }]);
  });

  it('may be readable if its owner or group is unknown', () => {
    expect(judge('1000:1000', { mode: 0o400, uid: '$OWNER' })).toEqual([]);
    expect(judge('1000:1000', { mode: 0o040, gid: '$GROUP' })).toEqual([]);
  });

  it('is readable for the group root only if that is the file’s group', () => {
    expect(judge('1000:root', { mode: 0o040 })).toEqual([]);
    expect(judge('1000:root', { mode: 0o040, gid: '5' })).toHaveLength(1);
  });
});
