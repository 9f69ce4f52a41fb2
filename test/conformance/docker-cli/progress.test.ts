import { afterAll, beforeAll, expect, it } from 'vitest';
import { HttpTransport } from '../../../src/client/node/http-transport';
import { docker } from '../../../src/terminal/docker';
import { recordedProcess } from './node-process';
import { Simulated } from './simulated';

let place: Simulated;
beforeAll(async () => {
  place = await Simulated.open(true);
});
afterAll(() => place.close());

interface Options {
  /** If set, stdout is a terminal with this many columns. */
  readonly columns?: number;
  /** Ctrl-C is sent once this text is printed, or immediately if the text is empty. */
  readonly interruptAt?: string;
}

/**
 * Runs a command and returns its output. `lines` has no duplicates, because progress lines repeat depending on timing.
 */
async function told(args: readonly string[], { columns, interruptAt }: Options = {}) {
  const interrupt = new AbortController();
  const own = recordedProcess({
    args,
    env: { DOCKER_HOST: place.host, HOME: place.folder },
    cwd: '/',
    clock: place.clock,
    signal: interrupt.signal,
    ...(columns && { terminal: { columns, rows: 40 } }),
    connect: (address) => new HttpTransport(address!),
  });
  const watch = setInterval(() => {
    if (interruptAt !== undefined && own.out().includes(interruptAt)) interrupt.abort();
  }, 20);
  const exit = await docker(own.process);
  clearInterval(watch);
  const text = own.out().replace(/\b[0-9a-z]{25}\b/g, 'ID');
  return { exit, err: own.err(), text, lines: [...new Set(text.split('\n'))] };
}

it('API-110: service create prints its progress as plain lines without a terminal', async () => {
  const { exit, lines } = await told(['service', 'create', '--name', 'web', '--replicas', '2', 'nginx:1.27']);
  expect(exit).toBe(0);
  // On a busy machine, some of these lines are never printed.
  const missable = /^overall progress: 1|^verify: Waiting [1-5] seconds to verify that tasks are stable\.\.\.$/;
  expect(lines.filter((line) => !missable.test(line))).toEqual([
    'ID',
    'overall progress: 0 out of 2 tasks',
    '1/2:  ',
    '2/2:  ',
    'overall progress: 2 out of 2 tasks',
    'verify: Service ID converged',
    '',
  ]);
});

it('API-110: service scale redraws its progress in place on a terminal, with a bar if there is room', async () => {
  const { text } = await told(['service', 'scale', 'web=3'], { columns: 120 });
  expect(text).toContain('web scaled to 3\n');
  expect(text).toContain('\n\x1b[1A\x1b[2K\roverall progress: 0 out of 3 tasks \r\x1b[1B');
  expect(text).toContain(
    '\x1b[2A\x1b[2K\r2/3: running   [==================================================>] \r\x1b[2B',
  );
  expect(text.endsWith('\x1b[1A\x1b[2K\rverify: Service web converged \r\x1b[1B')).toBe(true);
  const narrow = await told(['service', 'scale', 'web=2'], { columns: 80 });
  expect(narrow.text).toContain('\x1b[2K\r1/2: running   \r');
});

it('API-111: service update reports that a failed update was rolled back', async () => {
  const update = ['service', 'update', '--update-failure-action', 'rollback', '--update-monitor', '2s'];
  const { exit, lines } = await told([...update, '--args', 'false', '--entrypoint', 'false', 'web']);
  expect(exit).toBe(0);
  expect(
    lines.some((line) => line.startsWith('rollback: update rolled back due to failure or early termination')),
  ).toBe(true);
  expect(lines).toContain('verify: Service web converged');
});

it('Ctrl-C stops service create from waiting, and the operation continues in the background', async () => {
  const create = ['service', 'create', '--replicas', '30', 'redis'];
  const { exit, text } = await told(create, { interruptAt: 'overall progress' });
  expect(exit).toBe(0);
  expect(text).toMatch(/Operation continuing in background\.\nUse `docker service ps ID` to check progress\.\n$/);
});

it('Ctrl-C ends docker events, service logs -f and stats with exit code 130', async () => {
  for (const args of [['events'], ['service', 'logs', '-f', 'web'], ['stats']]) {
    const { exit, err } = await told(args, { interruptAt: '' });
    // Drops nginx's own notices from stderr. The docker command must print nothing else there.
    expect({ exit, err: err.replace(/^web\.\S+ +\| .*\n/gm, '') }).toEqual({ exit: 130, err: '' });
  }
});
