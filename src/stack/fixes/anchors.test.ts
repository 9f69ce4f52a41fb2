import { describe, expect, it } from 'vitest';
import { applyFirstFix } from './testing/stacks';

const stack = (top: string, ...services: string[]) => `${top}\nservices:\n  ${services.join('\n  ')}\n`;
const cache = 'cache: {image: "redis:7"}';

describe('a fix leaves the other users of an anchor alone', () => {
  it('in a value that is wrong for one service only', () => {
    const top = 'x-usual: &usual {update_config: {order: start-first}}';
    const db = 'db: {image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"], deploy: *usual}';
    const before = `${stack(top, db, 'web: {image: a, deploy: *usual}')}volumes: {data: {}}\n`;
    const { title, services } = applyFirstFix('shared-data', before);

    expect(title).toBe('Change to "stop-first"');
    expect([services.db, services.web].map((one) => one?.deploy?.update_config?.order)).toEqual([
      'stop-first',
      'start-first',
    ]);
  });

  it('in a part of a value', () => {
    const top = 'x-env: &env {REDIS_URL: "redis://localhost:6379"}';
    const server = 'cache: {image: "redis:7", environment: *env}';
    const { services } = applyFirstFix('own-localhost', stack(top, 'web: {image: a, environment: *env}', server));

    expect([services.web, services.cache].map((one) => one?.environment?.REDIS_URL)).toEqual([
      'redis://cache:6379',
      'redis://localhost:6379',
    ]);
  });

  it('in the same service', () => {
    const web = (variables: string) => stack('', `web: {image: a, environment: {${variables}}}`, cache);
    const { texts } = applyFirstFix('unknown-name', web('CACHE_HOST: &name cahce, TITLE: *name'));

    expect(texts).toEqual([web('CACHE_HOST: &name cache, TITLE: cahce')]);
  });
});

describe('a fix edits the anchor, and names its users, if all have the mistake', () => {
  const users = ['web: {image: a, <<: *all}', 'job: {image: a, <<: *all}', cache];

  it.each([
    ['unknown-name', 'environment: {CACHE_HOST: cahce}', 'environment: {CACHE_HOST: cache}'],
    ['unknown-key', 'hostnme: a', 'hostname: a'],
    ['swallowed-text', 'hostname: $NAME-a', `hostname: \${NAME}-a`],
    ['compose-only-key', 'scale: 2', 'deploy:\n    replicas: 2'],
  ])('%s', (code, before, after) => {
    const text = (setting: string) => stack(`x-all: &all\n  ${setting}`, ...users);
    const { title, texts } = applyFirstFix(code, text(before));

    expect(texts).toEqual([text(after)]);
    expect(title).toMatch(/ for web, job$/);
  });

  it('also for a user that overrides the value', () => {
    const before = stack('x-all: &all {scale: 2}', ...users, 'big: {image: a, <<: *all, scale: 3}');
    const { services } = applyFirstFix('compose-only-key', before);

    expect([services.web, services.job, services.big].map((one) => one?.deploy?.replicas)).toEqual([2, 2, 3]);
  });
});
