import { expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { dataPlaceOf } from '../../observation/data/mounts';
import { findBypassingFolder } from './bypassed-mount';

const folder = '/var/lib/postgresql/data';
const server =
  (Image: string) =>
  (Target: string, ...Env: string[]) => ({ Image, Env, Mounts: [{ Type: 'volume', Source: 'rows', Target } as const] });
const postgres = server('postgres:16');
const redis = server('redis:7');
const grafana = server('grafana/grafana:11.1.0');
const kafka = server('apache/kafka:3.9.0');
const app = server('acme/app:1');
const newest = server('postgres:18');

it.each<[string, string | undefined, ContainerSpec, ContainerSpec]>([
  ['a misspelt target', folder, postgres(folder), postgres('/var/lib/postgres/data')],
  ['a trailing slash', undefined, postgres(folder), postgres(`${folder}/`)],
  ['a corrected target', undefined, postgres('/var/lib/postgresql'), postgres(folder)],
  ['a target that PGDATA follows', undefined, postgres(folder), postgres('/pg', 'PGDATA=/pg')],
  ['a new subfolder in PGDATA', `${folder}/pg`, postgres(folder), postgres(folder, `PGDATA=${folder}/pg`)],
  ['the removal of PGDATA', folder, postgres(folder, `PGDATA=${folder}/pg`), postgres(folder)],
  [
    'the default in PGDATA',
    undefined,
    newest('/var/lib/postgresql'),
    newest('/var/lib/postgresql', 'PGDATA=/var/lib/postgresql/18/docker'),
  ],
  [
    'the setting of another program',
    undefined,
    postgres(folder, 'APP_DATA_DIR=/a'),
    postgres(folder, 'APP_DATA_DIR=/b'),
  ],
  ['another target for Redis', '/data', redis('/data'), redis('/var/lib/redis')],
  [
    'a target that a new config may name',
    undefined,
    redis('/data'),
    { ...redis('/r'), Configs: [{ ConfigID: 'a', ConfigName: 'a' }] },
  ],
  ['another target for Grafana', '/var/lib/grafana', grafana('/var/lib/grafana'), grafana('/grafana')],
  ['a target that a new variable names', undefined, grafana('/var/lib/grafana'), grafana('/g', 'GF_PATHS_DATA=/g')],
  [
    'another folder for topics',
    '/tmp/b',
    kafka('/tmp/a', 'KAFKA_LOG_DIRS=/tmp/a'),
    kafka('/tmp/a', 'KAFKA_LOG_DIRS=/tmp/b'),
  ],
  ['a further folder for topics', undefined, kafka('/a', 'KAFKA_LOG_DIRS=/a'), kafka('/a', 'KAFKA_LOG_DIRS=/b,/a')],
  ['a target that leaves its variable behind', '/a', app('/a', 'DATA_DIR=/a'), app('/b', 'DATA_DIR=/a')],
  ['another target for an unknown program', undefined, app('/a'), app('/b')],
])('%s empties the folder %s', (_, expected, old, now) => {
  expect(findBypassingFolder(old.Mounts![0]!, old, now)).toBe(expected);
});

it.each<[string, ContainerSpec]>([
  ['node', kafka('/tmp/kraft-combined-logs')],
  ['node', kafka('/tmp', 'KAFKA_LOG_DIRS=/tmp/logs')],
  ['node', app('/tmp/rows', 'DATA_DIR=/tmp/rows')],
  ['node', { ...server('minio/minio')('/tmp/files'), Args: ['server', '/tmp/files'] }],
  ['disposable', kafka('/tmp')],
  ['disposable', kafka('/tmp/cache')],
  ['disposable', app('/tmp/rows', 'LOG_DIR=/tmp/rows', 'TMP_DATA_DIR=/tmp/rows')],
  ['disposable', postgres('/tmp/sort')],
])('a volume under /tmp has the place "%s" in %j', (place, container) => {
  expect(dataPlaceOf(container.Mounts![0]!, container)).toBe(place);
});
