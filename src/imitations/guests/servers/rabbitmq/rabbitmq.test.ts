import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

it('rabbitmqctl creates users, and clusters only nodes that share a cookie', () => {
  const { daemon, sim } = testNode({ preload: ['rabbitmq:3.13'] });
  const node = (name: string, cookie: string) =>
    run(daemon, 'rabbitmq:3.13', [], { Hostname: name, Env: [`RABBITMQ_ERLANG_COOKIE=${cookie}`] }, {}, name);
  const [one, two, three] = [node('one', 'a'), node('two', 'a'), node('three', 'b')];
  const ctl = (container: typeof one, ...words: string[]) => exec(daemon, container, ['rabbitmqctl', ...words]);
  expect(ctl(one, 'status').err).toContain("unable to perform an operation on node 'rabbit@one'");
  sim.runFor(10 * second);
  expect(ctl(two, 'reset').err).toContain("requires the 'rabbit' app to be stopped");
  for (const other of [two, three]) ctl(other, 'stop_app');
  expect(ctl(two, 'join_cluster', 'rabbit@one').out).toBe('Clustering node rabbit@two with rabbit@one\n');
  expect(ctl(three, 'join_cluster', 'rabbit@one').code).toBe(69);
  expect(ctl(one, 'cluster_status').out).toContain(
    'Disk Nodes\n\nrabbit@one\nrabbit@two\n\nRunning Nodes\n\nrabbit@one\n\n',
  );
  expect(ctl(one, 'add_user', 'bob', 'pw').out).toContain('Adding user "bob" ...\n');
  expect(ctl(one, '-q', 'list_users').out).toBe('user\ttags\nguest\t[administrator]\nbob\t[]\n');
});
