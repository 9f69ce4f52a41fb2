import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ownNameTooLate } from './own-name-too-late';
import { stackWith, web } from './testing/stacks';

const kafka = (more: string) =>
  services(`kafka: {image: x, environment: {KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093"}, ${more}}`);

const mongo = (host: string) =>
  services(`db: {image: x, command: [mongod, --bind_ip, "localhost,${host}"], healthcheck: {test: ping}}`);

export const examples: readonly Example[] = [
  {
    bad: kafka('healthcheck: {test: ping}'),
    marks: 'kafka',
    fine: kafka('healthcheck: {test: ping}, hostname: kafka'),
  },
  { bad: mongo('db'), marks: 'db', fine: mongo('0.0.0.0') },
];

const instead = (environment: object, more: object = {}) =>
  web({ environment: { QUORUM_VOTERS: undefined, ...environment }, ...more });
const advertised = { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://web:9092' };
const withoutFix = /^harm at web: [^\n]*$/;

export const tables = [
  table(
    inFiles(ownNameTooLate),
    [
      'a server with a health check has its own name among its voters',
      web({ image: 'acme/broker', healthcheck: { test: 'ping' }, environment: { QUORUM_VOTERS: '1@web:9093' } }),
      /^harm at web.*FIXED.*hostname: web\n/s,
    ],
    ['it has no health check', web({ healthcheck: undefined })],
    ['its health check is disabled', web({ healthcheck: { test: undefined, disable: true } })],
    ['its health check can’t fail', web({ healthcheck: { test: 'ping || true' } })],
    ['the name is its hostname', web({ hostname: 'web' })],
    ['the name is its hostname in other letters', web({ hostname: 'Web' })],
    ['a template may give it that hostname', web({ hostname: '{{.Service.Name}}' })],
    ['it has another hostname', web({ hostname: 'other' }), withoutFix],
    ['extra_hosts has the name', web({ extra_hosts: ['web:127.0.0.1'] })],
    [
      'an unset variable holds its alias',
      instead({ BIND_HOST: '$NAME' }, { networks: { default: { aliases: ['$NAME'] } } }),
    ],
    [
      'the voter is another service',
      stackWith({ web: { environment: { QUORUM_VOTERS: '1@peer:9093' } }, peer: { image: 'acme/broker' } }),
    ],
    ['it binds to the bare name', instead({ BIND_HOST: 'web' }), 'harm at web'],
    ['a flag has the name', instead({}, { command: 'serve --listen-addr=web:26257' }), 'harm at web'],
    ['only a setting for later has the name', instead({ BIND: '0.0.0.0', PUBLIC_URL: 'http://web:80' })],
    [
      'its check follows the advertised address',
      instead(advertised, { healthcheck: { test: 'kafka-topics --list' } }),
      'harm at web',
    ],
    ['its check doesn’t follow the advertised address', instead(advertised)],
  ),
  table(
    onError(ownNameTooLate),
    [
      'a starting task with a health check can’t resolve its service’s name',
      swarmWith({
        services: { app: { container: { Healthcheck: { Test: ['CMD', 'ping'] } } } },
        tasks: { app1: { state: 'starting' } },
        error: { answer: 'unresolved', host: 'app' },
      }),
      /^confirmed.*Give app the hostname app/s,
    ],
    ['another task is healthy', { tasks: { app2: { service: 'app', node: 'two', slot: 2 } } }],
    ['the name is another service’s', { tasks: { db1: undefined }, error: { host: 'db' } }],
    ['no service has the name', { error: { host: 'store' } }],
    ['only its image may have a health check', { services: { app: { container: undefined } } }, /^possible/],
    ['it looks for all its tasks', { error: { host: 'tasks.app' } }, 'without that name'],
    ['it has another hostname', { services: { app: { container: { Hostname: 'main' } } } }, 'without that name'],
  ),
];
