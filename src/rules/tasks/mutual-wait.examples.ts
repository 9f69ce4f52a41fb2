import type { Service } from '../../api';
import { taskAt } from '../../diagnosis/testing/problems';
import { checked } from '../../diagnosis/testing/timeline';
import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { mutualWait } from './mutual-wait';
import type { RunningService } from './testing/running-service';
import { describeSign, diagnose, endedWith, exits, observe } from './testing/running-service';

export const examples: readonly Example[] = [
  {
    bad: services(
      'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
      'b: {image: x, command: sh -c "until nc -z a 80; do sleep 1; done; serve"}',
    ),
    marks: 'b',
    fine: services(
      'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
      'b: {image: x, command: serve a:80}',
    ),
  },
  {
    bad: services(
      'a: {image: x, healthcheck: {test: curl -f http://b/}}',
      'b: {image: x, healthcheck: {test: curl -f http://a/}}',
    ),
    marks: 'b',
    fine: services(
      'a: {image: x, healthcheck: {test: curl -f http://b/}}',
      'b: {image: x, healthcheck: {test: curl -f http://localhost/}}',
    ),
  },
  {
    bad: services('postgres: {image: x, healthcheck: {test: pg_isready -h postgres -U postgres}}'),
    marks: 'postgres',
    fine: services('postgres: {image: x, healthcheck: {test: pg_isready -U postgres -d postgres}}'),
  },
  {
    bad: service('healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
    marks: 'web',
    fine: service('hostname: web, healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
  },
];

const calling = (host: string) => ({ image: 'acme/app', healthcheck: { test: `curl -f http://${host}/` } });
const stackOf = (services: object) => ({ stack: { services } });
const members = ['e1', 'e2', 'e3'];
const cluster = members.map((name) => `${name}=http://${name}:2380`).join(',');
const member = {
  image: 'quay.io/coreos/etcd:v3.5.17',
  environment: { ETCD_INITIAL_CLUSTER: cluster },
  healthcheck: { test: 'etcdctl endpoint health' },
};

interface WaitingServices extends RunningService {
  /** The service that each one's health check or command waits for. Absent if the specs couldn't be read. */
  readonly awaits?: Readonly<Record<string, string>>;
}

function findInSwarm({ awaits, ...input }: WaitingServices): string[] {
  const swarm = observe(input);
  const { services = [] } = swarm;
  const firstProblems = services.flatMap((one) => diagnose(one, swarm).slice(0, 1));
  const failures = new Map(firstProblems.map((problem) => [problem.subject.id, problem]));
  const awaitedBy = ({ ID }: Service) => services.filter((other) => other.ID === awaits?.[ID]);

  const scope = { services, failures, tried: [], proxies: { containers: [], services: [] } };
  return (mutualWait.inReport?.(swarm, awaits ? { ...scope, awaitedBy } : scope) ?? []).map(describeSign);
}

const onNetwork = { task: { ...checked, Networks: [{ Target: 'back' }] } };
const starting = { service: onNetwork, tasks: [['starting', 0, 0]] } as const;
const waiting = { now: 30, ...starting, others: { db: starting }, awaits: { app: 'db', db: 'app' } };
const logged = (line: string) => ({ swarm: { logs: new Map([[taskAt(12), [line]]]) } });
const unhealthy = endedWith('failed', 'task: non-zero exit (137): dockerexec: unhealthy container', 12, 50);
const crashes = exits(1).slice(0, -1);

export const tables = [
  table(
    inFiles(mutualWait),
    ['two health checks call each other', stackOf({ a: calling('b'), b: calling('a') }), /^failure at b.*a → b → a/],
    ['one of them calls its own container', stackOf({ b: calling('localhost') })],
    [
      'one of them calls its own name',
      stackOf({ b: calling('b') }),
      /^failure at b: The health check of "b".*FIXED:.*localhost/s,
    ],
    ['a third service waits for the two', stackOf({ c: calling('a') }), 'a → b → a'],
  ),
  table(
    inFiles(mutualWait),
    [
      'the members of a cluster check for a quorum',
      stackOf({ e1: member, e2: member, e3: member }),
      /^failure.*found the other members/,
    ],
    ['two of three have no health check', stackOf({ e2: { healthcheck: undefined }, e3: { healthcheck: undefined } })],
  ),
  table(
    findInSwarm,
    [
      'two starting services wait for each other',
      waiting,
      /^failure: .*app, db.*app waits for db\. The service db waits for app/s,
    ],
    ['their health checks haven’t had time to pass', { now: 10 }],
    ['one of them waits for nothing', { awaits: { db: undefined } }],
    ['one of them runs', { tasks: [['running', 0, 1]] }],
    ['the specs couldn’t be read', { awaits: undefined }],
    ['one of them crashes without a log', { tasks: exits(1) }, 'app keeps crashing'],
    ['it crashes with an unrelated error', { tasks: exits(1), ...logged('Error: db has a bad key') }],
    ['it has crashed once with that error', { tasks: exits(1, { count: 1, from: 12 }), ...logged('Error: bad key') }],
    [
      'it crashes because it can’t find the other',
      { tasks: exits(1), ...logged('getaddrinfo ENOTFOUND db') },
      'app, db',
    ],
    ['it crashes because it can’t reach the other', { tasks: exits(1), ...logged('could not reach db') }, 'app, db'],
    [
      'it is stopped as unhealthy after a line of its log',
      { now: 60, tasks: [unhealthy], ...logged('listening') },
      'app, db',
    ],
    [
      'it runs for a moment between its crashes',
      { service: { task: { ContainerSpec: { Healthcheck: undefined } } }, tasks: [...crashes, ['running', 18, 24]] },
      'app, db',
    ],
    [
      'it has a replica that keeps running',
      { now: 70, service: { replicas: 2 }, tasks: [...exits(1), ['running', 0, 1, { Slot: 2 }]] },
    ],
  ),
];
