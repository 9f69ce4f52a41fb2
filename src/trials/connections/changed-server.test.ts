import { expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { hiddenValue } from '../../formats/credentials';
import { judgeChangedServer } from './changed-server';

type Copy = Parameters<typeof judgeChangedServer>[0];
type Containers = Record<string, ContainerSpec | undefined>;

function copyOf(containers: Containers, earlier?: Copy): Copy {
  const services = Object.entries(containers).map(
    ([name, ContainerSpec]) => [name, { Spec: { TaskTemplate: { ContainerSpec } } }] as const,
  );
  return { services: new Map(services), earlier, trial: {} } as unknown as Copy;
}

const redis = (...Args: string[]) => ({ Image: 'redis:7', Args: ['redis-server', ...Args] });
const locked = redis('--requirepass', 'plum');
const mounting = (Target: string) => ({ Mounts: [{ Type: 'volume' as const, Source: 'files', Target }] });
const postgres = (...Env: string[]) => ({ Image: 'postgres:17', Env, ...mounting('/var/lib/postgresql/data') });
const named = (name: string) => postgres('POSTGRES_PASSWORD=x', `POSTGRES_DB=${name}`);

it.each<[string, string | undefined, Containers]>([
  ['lacks the new password', 'other-password', {}],
  ['has another password', 'other-password', { app: { Env: ['PASSWORD=pear'] } }],
  ['has the new password', undefined, { app: { Env: ['KEY=plum'] } }],
  ['has a hidden value', 'not checked', { app: { Env: [`KEY=${hiddenValue}`] } }],
  ['has a file of settings', 'not checked', { app: mounting('/app/a.ini') }],
  ['may have a hidden password', 'not checked', { db: redis('--requirepass', hiddenValue), app: { Env: ['PASS=a'] } }],
  ['can’t have a hidden password', 'other-password', { db: redis('--requirepass', hiddenValue) }],
  ['is gone', undefined, { app: undefined }],
  ['has lost its server', undefined, { db: undefined }],
  ['may always have needed a password', undefined, { old: { ...redis(), ...mounting('/etc/redis.conf') } }],
  [
    'uses a database that was never created',
    'first-start-setting',
    { old: named('one'), db: named('two'), app: { Env: ['DB=two'] } },
  ],
  ['stays with the first database', undefined, { old: named('one'), db: named('two'), app: { Env: ['DB=one'] } }],
  [
    'calls a server that keeps its accounts',
    undefined,
    { old: postgres('POSTGRES_HOST_AUTH_METHOD=trust'), db: named('two') },
  ],
])('a client that %s gets %s', (_, wanted, { old = redis(), ...now }) => {
  const copy = copyOf({ db: locked, app: {}, ...now }, copyOf({ db: old }));
  const outcome = judgeChangedServer(copy, 'app', 'db', false);

  expect(outcome?.code ?? outcome?.result).toBe(wanted);
});
