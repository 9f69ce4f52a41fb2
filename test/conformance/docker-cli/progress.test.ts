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
  /** Standard output is a terminal so wide. */
  readonly columns?: number;
  /** Ctrl-C comes once this is printed, or at once when it is empty. */
  readonly interruptAt?: string;
}

/** What a command prints, each line once: how often it is told depends on how fast it goes. */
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

it('API-110: lines of progress where there is no terminal', async () => {
  const { exit, lines } = await told(['service', 'create', '--name', 'web', '--replicas', '2', 'nginx:1.27']);
  expect(exit).toBe(0);
  // On a busy machine some of these are missed.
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

it('API-110: redrawn in place on a terminal, with a bar where it is wide enough', async () => {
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

it('API-111: an update that is rolled back says so', async () => {
  const update = ['service', 'update', '--update-failure-action', 'rollback', '--update-monitor', '2s'];
  const { exit, lines } = await told([...update, '--args', 'false', '--entrypoint', 'false', 'web']);
  expect(exit).toBe(0);
  expect(
    lines.some((line) => line.startsWith('rollback: update rolled back due to failure or early termination')),
  ).toBe(true);
  expect(lines).toContain('verify: Service web converged');
});

it('Ctrl-C ends the waiting, and the service goes on', async () => {
  const create = ['service', 'create', '--replicas', '30', 'redis'];
  const { exit, text } = await told(create, { interruptAt: 'overall progress' });
  expect(exit).toBe(0);
  expect(text).toMatch(/Operation continuing in background\.\nUse `docker service ps ID` to check progress\.\n$/);
});

it('Ctrl-C ends what follows, with the status of an interrupted program', async () => {
  for (const args of [['events'], ['service', 'logs', '-f', 'web'], ['stats']]) {
    const { exit, err } = await told(args, { interruptAt: '' });
    // nginx writes its notices to the error output; the command adds nothing to them.
    expect({ exit, err: err.replace(/^web\.\S+ +\| .*\n/gm, '') }).toEqual({ exit: 130, err: '' });
  }
});
