import { describe, expect, it } from 'vitest';
import type { Mount, TaskSpec } from '../../api';
import type { Row } from '../../diagnosis/testing/problems';
import { problemsAt, taskAt } from '../../diagnosis/testing/problems';
import { at, restart } from '../../diagnosis/testing/timeline';
import { problemsOf } from '../check/testing/problems';

const rejected = (Err: string): Row => ['rejected', 50, 51, { Status: { State: 'rejected', Err, Timestamp: at(51) } }];
const crashes = (status: number) => [0, 6, 12].map((start): Row => [status, start, start + 6]);

describe('the advice for a crash', () => {
  it('names a reboot only for a single exit with 255, and restarts only a service that never restarts', () => {
    const [once] = problemsAt(20, { task: restart('none') }, [[255, 0, 10]]);
    const [restarting] = problemsAt(12, {}, [[255, 0, 10]]);

    expect(once?.text).toContain('rebooted');
    expect(once?.command).toBe('docker service update --force app');
    expect(restarting?.text).toContain('rebooted');
    expect(restarting?.command).toBeUndefined();
    expect(problemsAt(20, {}, crashes(255))[0]?.text).not.toContain('rebooted');
  });

  it('points to the logs only if there are any', () => {
    const textOf = (task: TaskSpec, logs?: Map<string, string[]>) =>
      problemsAt(20, { task }, crashes(1), logs && { logs })[0]?.text;

    expect(textOf({})).toContain("Look for the error in the service's logs");
    expect(textOf({ LogDriver: { Name: 'none' } })).toContain('discards its output');
    expect(textOf({}, new Map())).toContain("can't show the service's logs");
    expect(textOf({}, new Map([[taskAt(12), ['']]]))).toContain('wrote no logs');
  });
});

it.each([
  ['no space left on device', ['disk-full']],
  ['something else went wrong', ['start-failed']],
  ['No such image: app:2', ['image-missing']],
])('a task that is rejected with %j has one cause', (error, codes) => {
  expect(problemsAt(60, {}, [rejected(error)]).map(({ code }) => code)).toEqual(codes);
});

describe('the advice for a missing folder', () => {
  const missing = rejected('invalid mount config for type "bind": bind source path does not exist: /srv/rows');
  const mounting = (more: Partial<Mount> = {}): TaskSpec => ({
    ContainerSpec: { Image: 'app:2', Mounts: [{ Type: 'bind', Source: '/srv/rows', Target: '/data', ...more }] },
  });
  const adviceFor = (task: TaskSpec, ...earlier: Row[]) => problemsAt(60, { task }, [...earlier, missing])[0];

  it('names the other nodes that may have the data, also for a template', () => {
    expect(adviceFor(mounting())?.text).toContain('may be on another node');
    expect(adviceFor(mounting({ Source: '/srv/{{.Service.Name}}' }))?.text).toContain('may be on another node');
    expect(adviceFor(mounting({ ReadOnly: true }))?.text).not.toContain('may be on another node');
  });

  it('says where the service has used the folder', () => {
    expect(adviceFor(mounting(), ['shutdown', 0, 50])?.text).toContain('The folder is missing now');
    expect(adviceFor(mounting(), ['shutdown', 0, 50, { NodeID: 'drained' }])?.text).toContain('The service has run on');
    expect(adviceFor(mounting(), ['shutdown', 0, 50, { Spec: mounting({ Source: '/srv/old' }) }])?.text).toContain(
      'may be on another node',
    );
  });

  it('creates no folder in the place of a file', () => {
    const commandFor = (task: TaskSpec) => problemsAt(60, { task, changed: 50 }, [missing])[0]?.command;

    expect(commandFor(mounting())).toBe('mkdir -p /srv/rows');
    expect(commandFor(mounting({ Target: '/app/rows.db' }))).toBeUndefined();
  });
});

it('a failed health check with curl suggests that the image lacks it, unless the output is known', () => {
  const task = { ContainerSpec: { Image: 'app:2', Healthcheck: { Test: ['CMD', 'curl', 'http://127.0.0.1'] } } };
  const Err = 'task: non-zero exit (137): dockerexec: unhealthy container';
  const rows: Row[] = [['failed', 0, 90, { Status: { State: 'failed', Err, Timestamp: at(90) } }]];
  const failedChecks = new Map([[taskAt(0), 'refused']]);

  expect(problemsAt(92, { task }, rows)[0]?.text).toContain('Many images lack curl');
  expect(problemsAt(92, { task }, rows, { failedChecks })[0]?.text).not.toContain('Many images lack');
});

it.each([
  [['pg_isready -q'], [{ fixed: expect.stringContaining('CMD-SHELL') }]],
  [['pg_isready', '-q'], [{ fixed: expect.stringMatching(/CMD(?!-)/) }]],
  [['CMD-SHELL', 'pg_isready', '-q'], [{ fixed: expect.stringMatching(/CMD(?!-)/) }]],
  [['CMD-SHELL', 'pg_isready', '||', 'false'], [{ fixed: undefined }]],
  [['$KIND', 'pg_isready'], []],
])('the health check %j gets only a fix that keeps its meaning', (test, expected) => {
  const db = { image: 'postgres:17', healthcheck: { test } };
  expect(problemsOf('bad-health-check', { services: { db } })).toMatchObject(expected);
});
