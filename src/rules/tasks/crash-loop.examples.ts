import { taskAt } from '../../diagnosis/testing/problems';
import { at, checked, image } from '../../diagnosis/testing/timeline';
import { prunedError } from '../../observation/history/tasks';
import { table } from '../testing/table';
import { crashLoop } from './crash-loop';
import type { TaskRow } from './testing/running-service';
import {
  database,
  endedWith,
  exits,
  historyLimit,
  inTasks,
  jobMode,
  limited,
  readyNode,
  startFirst,
  without,
} from './testing/running-service';

const find = inTasks(crashLoop);
const last = taskAt(12);
const crashing = { now: 20, tasks: exits(1) };
const killed = { tasks: exits(137) };
const logged = (...lines: string[]) => ({ swarm: { logs: new Map([[last, lines]]) } });
const nodeShows = (isOutOfMemory: boolean) => ({
  swarm: { containerEnds: new Map([[last, { isOutOfMemory, hasFailedCheck: false }]]) },
});
const wrongFormat = { swarm: { ...logged('exec /app: exec format error').swarm, nodes: [readyNode('up')] } };

const Networks = [{ Target: 'back' }];
const client = { ContainerSpec: { ...checked.ContainerSpec, Env: ['DB_HOST=db'] }, Networks };
const slowCrashes = exits(1, { each: 60 }).slice(0, -1);
const dbWith = (task: TaskRow) => ({ others: { db: { service: { task: { Networks } }, tasks: [task] } } });
const dbCameUp = dbWith(['running', 170, 170]);
const killedAt180 = {
  State: 'failed',
  Err: 'task: non-zero exit (137)',
  Timestamp: at(180),
  ContainerStatus: { ContainerID: 'container', PID: 0, ExitCode: 137 },
} as const;

const oldTask = (more = {}): TaskRow => ['running', -100, -99, { Spec: image('postgres:16'), ...more }];
const pruned = (from: number) => endedWith('failed', prunedError, from, from + 6);

export const tables = [
  table(
    find,
    ['three tasks in a row exit with 1', crashing, /^failure: .* exited with 1 at least 3 times.*Look for the error/s],
    ['only one task has crashed', { tasks: exits(1, { count: 1 }) }],
    ['the tasks exit with 0', { tasks: exits(0) }],
    [
      'the latest task has outlived the crashed ones',
      { now: 90, tasks: [...exits(1).slice(0, -1), ['running', 18, 24]] },
    ],
    ['the history begins with the service', {}, 'REASON: exits with 1, 3 times\n'],
    ['the swarm may have pruned earlier crashes', { service: { changed: -100 } }, '3 times or more'],
    [
      'the history has the task before the crashes',
      { service: { changed: -100 }, tasks: [['shutdown', -90, 0], ...exits(1)] },
      '3 times\n',
    ],
    [
      'the latest crash was on a node that is down',
      {
        tasks: [
          [1, 0, 6],
          [1, 6, 12, { NodeID: 'down' }],
          ['ready', 12, 12],
        ],
      },
      `TASK: ${taskAt(0)}`,
    ],
    ['the log shows an error', logged('Error: no database'), 'Correct the error that the log shows'],
    ['the log shows no error', logged('starting'), /Look for the error.*RUN: docker service logs/s],
    ['the log is empty', logged(''), /The log is empty.*wrote no logs/s],
    ['the log can’t be read', { swarm: { logs: new Map() } }, "can't show the service's logs"],
    ['the service has no log driver', { service: { task: { LogDriver: { Name: 'none' } } } }, 'discards its output'],
    ['the caller reads no evidence', { swarm: { skipsQuotes: true } }, 'EVIDENCE: none'],
    ['the status 255 repeats, which no reboot explains', { tasks: exits(255) }, without('rebooted')],
    ['a service that fails by itself has a memory limit', { service: { task: limited } }, without('limit')],
  ),
  table(
    find,
    ['the tasks are killed', { ...crashing, ...killed }, 'Check whether up ran out of memory'],
    ['the node has run out of memory', nodeShows(true), 'because up ran out of memory'],
    ['the node had enough memory', nodeShows(false), 'who has sent the signal'],
    [
      'the tasks have a memory limit',
      { service: { task: limited } },
      /probably at its memory limit.*--limit-memory 128/s,
    ],
    [
      'the node confirms the limit',
      { service: { task: limited }, ...nodeShows(true) },
      'for lack of memory. Raise its limit of 64',
    ],
    ['the node rules the limit out', { service: { task: limited }, ...nodeShows(false) }, 'who has sent the signal'],
  ),
  table(
    find,
    [
      'the kernel can’t run the program',
      { ...crashing, ...wrongFormat },
      'probably built for another platform than linux/arm64',
    ],
    [
      'the registry has named the platform',
      { service: { task: { Placement: { Platforms: [{ OS: 'linux', Architecture: 'amd64' }] } } } },
      'declares the platform linux/amd64',
    ],
    ['the log has another error', logged('Error: no database'), without('platform')],
    ['the node has left the swarm', { swarm: { nodes: [] } }, without('platform')],
  ),
  table(
    find,
    [
      'the log has a line with an error',
      { ...crashing, ...logged('Error: no database', 'bye') },
      'Log: Error: no database Task',
    ],
    ['no line has an error', logged('starting', 'bye', ''), 'Log: bye'],
    [
      'a stack trace follows the error',
      logged('Error: no database', '    at handleError (db.js:1)'),
      'Log: Error: no database',
    ],
    ['a stack trace follows another line', logged('bye', '    at handleError (db.js:1)'), 'Log: bye'],
    ['a property follows the error', logged('Error: no database', "  severity: 'FATAL',"), 'Log: Error: no database'],
    [
      'Python quotes its source',
      logged('Traceback:', '  File "a.py", line 1', '    log.fatal(why)', 'KeyError: 1'),
      'Log: KeyError',
    ],
    ['the error is indented', logged('Error: no start', '  FATAL no key'), 'Log: FATAL no key'],
    [
      'the line is JSON',
      logged('{"msg":"no start","err":{"message":"no key"},"error":7,"user":"ann"}'),
      'Log: no start: no key Task',
    ],
    ['the JSON has no message', logged('{"code":7}'), 'Log: {"code":7}'],
    ['the line is very long', logged('no start, '.repeat(40)), '… Task'],
    ['the line has a visitor’s address', logged('error in a request of 203.0.113.9'), without('203.0.113.9')],
    ['the line has a local address', logged('error at 127.0.0.1'), '127.0.0.1'],
    [
      'the line has a node’s address',
      {
        swarm: {
          ...logged('error at 192.0.2.1').swarm,
          nodes: [readyNode('up', { Status: { State: 'ready', Addr: '192.0.2.1' } })],
        },
      },
      '192.0.2.1',
    ],
    ['the program can’t connect to a server', logged('could not connect to 203.0.113.9'), '203.0.113.9'],
    ['a server has timed out', logged('connect ETIMEDOUT 203.0.113.9'), '203.0.113.9'],
    ['a server’s address follows the failure', logged('request timeout: 203.0.113.9:5432'), '203.0.113.9'],
    ['a visitor’s address follows the failure', logged('request timeout: 203.0.113.9:54321'), without('203.0.113.9')],
    ['a line without a failure has a URL', logged('referred by http://203.0.113.9/'), without('203.0.113.9')],
  ),
  table(
    find,
    [
      'a client crashes while its database runs',
      {
        now: 200,
        service: { task: client },
        tasks: [...slowCrashes, ['running', 180, 190]],
        ...dbWith(['running', 0, 0]),
      },
      'failure',
    ],
    ['the database has come up since, and the health check passes', dbCameUp],
    ['the database is down', dbWith(['shutdown', 170, 170]), 'failure'],
    ['the health check hasn’t passed yet', { ...dbCameUp, tasks: [...slowCrashes, ['starting', 180, 190]] }, 'failure'],
    [
      'the client has no health check',
      { ...dbCameUp, service: { task: { ContainerSpec: { Healthcheck: undefined } } } },
      'failure',
    ],
    [
      'the client was killed',
      {
        ...dbCameUp,
        tasks: [...slowCrashes.slice(0, 2), [137, 120, 180, { Status: killedAt180 }], ['running', 180, 190]],
      },
      'failure',
    ],
    [
      'the swarm had given up before the database came up',
      { ...dbCameUp, tasks: slowCrashes },
      /failed while db was down.*--force app/s,
    ],
  ),
  table(
    find,
    [
      'a service has used up its attempts',
      { now: 200, service: { task: { RestartPolicy: { MaxAttempts: 2 } } }, tasks: slowCrashes },
      /To restart the service, run: docker service update --force app\nRUN: docker service logs/,
    ],
    ['the swarm still retries', { tasks: exits(1, { each: 60 }) }, without('restart')],
    ['the fix has no command of its own', { swarm: { logs: new Map() } }, 'RUN: docker service update --force app'],
    [
      'only another replica has stopped for good',
      { service: { replicas: 2 }, tasks: [...exits(1, { each: 60 }), ['shutdown', 0, 60, { Slot: 2 }]] },
      without('max_attempts'),
    ],
    ['the service is a job', { service: jobMode }, without('max_attempts')],
    [
      'the service has no limit on attempts',
      { service: { task: { RestartPolicy: { MaxAttempts: 0 } } } },
      without('max_attempts'),
    ],
    [
      'a job failed days ago, before its database came up',
      {
        now: 200_000,
        service: { ...jobMode, task: client },
        tasks: [...slowCrashes, [1, 120, 180, { Slot: 2 }]],
        ...dbCameUp,
      },
      /^note(?!.*--force)/s,
    ],
  ),
  table(
    find,
    [
      'new tasks crash beside an old one with the same volume',
      { ...crashing, service: { task: database, ...startFirst }, tasks: [oldTask(), ...exits(1)] },
      'the old task on up still uses rows',
    ],
    ['updates stop the old task first', { service: { UpdateConfig: undefined } }, without('still uses')],
    [
      'the old task is on another node',
      { tasks: [oldTask({ NodeID: 'drained' }), ...exits(1)] },
      without('still uses'),
    ],
    [
      'the old task has stopped',
      { tasks: [['shutdown', -100, -1, { Spec: image('postgres:16') }], ...exits(1)] },
      without('still uses'),
    ],
    [
      'the running task is a new one',
      { tasks: [...exits(1).slice(0, -1), ['running', 18, 19]] },
      without('still uses'),
    ],
    [
      'the only mount holds no data',
      {
        service: {
          task: {
            ContainerSpec: {
              Mounts: [{ Type: 'bind', Source: '/var/run/docker.sock', Target: '/var/run/docker.sock' }],
            },
          },
        },
      },
      without('still uses'),
    ],
  ),
  table(
    find,
    [
      'a wait sees tasks end that the swarm prunes at once',
      { now: 14, tasks: [pruned(0), pruned(6), ['ready', 12, 12]], ...historyLimit(1) },
      /too short to show why.*--task-history-limit 5/s,
    ],
    ['only one task has ended', { tasks: [pruned(6), ['ready', 12, 12]] }],
    ['the limit is 5 already', historyLimit(5), 'RUN: none'],
    ['the swarm keeps all tasks', historyLimit(-1), 'RUN: none'],
  ),
];
