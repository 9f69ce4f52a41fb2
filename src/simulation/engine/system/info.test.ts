import { expect, it } from 'vitest';
import { Lab } from '../testing/lab';

it('API-80: before API 1.25, /info lists only the names of the security options', async () => {
  const old = await Lab.create({ profile: '20.10', nodes: 1 });
  expect((await old.get('/v1.25/info')).SecurityOptions).toEqual(['name=seccomp,profile=default']);
  expect(await old.get('/v1.24/info')).toMatchObject({
    SecurityOptions: ['seccomp'],
    ExecutionDriver: '<not supported>',
  });
  const newer = await Lab.create({ profile: '28', nodes: 1 });
  const info = await newer.get('/v1.24/info');
  expect(info.SecurityOptions).toContain('seccomp');
  expect(info).not.toHaveProperty('ExecutionDriver');
});

it("API-41: Docker 28 validates a health check's StartInterval, and 20.10 ignores it", async () => {
  const Healthcheck = { Test: ['CMD', 'true'], StartInterval: 1 };
  for (const [profile, answer] of [
    ['20.10', { status: 201 }],
    ['28', { status: 400, json: { message: 'StartInterval in Healthcheck cannot be less than 1ms' } }],
  ] as const) {
    const lab = await Lab.create({ profile, nodes: 1 });
    await lab.askFor(60, 'POST', '/images/create?fromImage=alpine&tag=latest');
    expect(await lab.ask('POST', '/containers/create', { Image: 'alpine', Healthcheck })).toMatchObject(answer);
  }
});
