import { expect, it } from 'vitest';
import { second } from '../../../runtime';
import { exec, run, testNode } from '../../testing/node';

const Env = ['MYSQL_ROOT_PASSWORD=x', 'POSTGRES_PASSWORD=x'];

function twoOn(image: string, bind: string, words: readonly string[] = []) {
  const { daemon, sim } = testNode({ preload: [image] });
  const [first, other] = [[], words].map((cmd) => run(daemon, image, cmd, { Env }, { Binds: [bind] }));
  const log = () => other!.written.map(({ text }) => text).join('');
  return { daemon, sim, first: first!, other: other!, log };
}

it.each([
  ['mysql', 'data:/var/lib/mysql', 100, 1, 'Unable to lock ./ibdata1 error: 11'],
  ['mariadb', '/srv/data:/var/lib/mysql', 30, 1, "Can't lock aria control file '/var/lib/mysql/aria_log_control'"],
  ['mongo', 'data:/data/db', 1, 100, 'Another mongod instance is already running on the /data/db directory'],
  ['prom/prometheus', 'data:/prometheus', 1, 1, 'lock DB directory'],
])(
  "a second %s server on the volume %s can't lock its files and exits after %d s",
  (image, bind, seconds, exitCode, words) => {
    const { sim, first, other, log } = twoOn(image, bind);
    sim.runFor((seconds - 0.5) * second);
    expect(other.status).toBe('running');
    sim.runFor(second);
    expect([first.status, other.status, other.exitCode]).toEqual(['running', 'exited', exitCode]);
    expect(log()).toContain(words);
  },
);

it.each([
  ['postgres:17', 'data:/var/lib/postgresql/data', []],
  ['mysql', 'logs:/var/log/mysql', []],
  ['mongo', 'data:/data/db', ['--dbpath', '/data/db/other']],
])('two %s servers both keep running when they share the volume %s', (image, bind, words) => {
  const { sim, other } = twoOn(image, bind, words);
  sim.runFor(200 * second);
  expect(other.status).toBe('running');
});

it("a MySQL server that waits for a data lock starts listening once the lock's holder has stopped", () => {
  const { daemon, sim, first, other } = twoOn('mysql', 'data:/var/lib/mysql');
  const ask = () => exec(daemon, other, ['mysql', '-px', '-e', 'SELECT 1']).code;
  sim.runFor(20 * second);
  expect(ask()).toBe(1);
  daemon.containers.stop(first, undefined, () => {});
  sim.runFor(10 * second);
  expect(ask()).toBe(0);
});
