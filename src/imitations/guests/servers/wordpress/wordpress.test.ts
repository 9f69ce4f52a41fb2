import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

const right = ['WORDPRESS_DB_HOST=db:3306', 'WORDPRESS_DB_USER=blog', 'WORDPRESS_DB_PASSWORD=pw'];
const installs = '302 http://localhost/wp-admin/install.php';

it.each([
  ['wordpress', right, installs],
  ['wordpress', right.slice(0, 2), '500 '],
  ['wordpress', [...right, 'WORDPRESS_DB_NAME=other'], '500 '],
  ['wordpress', ['WORDPRESS_DB_HOST=nowhere', ...right.slice(1)], '500 '],
  ['wordpress', ['WORDPRESS_DB_HOST=db.example.org', ...right.slice(1)], installs],
  ['wordpress', [], '302 http://localhost/wp-admin/setup-config.php'],
  ['wordpress:4', ['WORDPRESS_DB_HOST=db'], installs],
])('the WordPress image %s with the variables %j responds with %s', (image, Env, expected) => {
  const { daemon, sim } = testNode({ preload: [image, 'mysql'] });
  const usual = { subnets: [], internal: false, attachable: false, ipv6: false, options: {}, labels: {} };
  daemon.networks.create({ ...usual, name: 'net', driver: 'bridge' });
  const settings = ['MYSQL_ROOT_PASSWORD=x', 'MYSQL_USER=blog', 'MYSQL_PASSWORD=pw', 'MYSQL_DATABASE=wordpress'];
  run(daemon, 'mysql', [], { Env: settings }, { NetworkMode: 'net' }, 'db');
  const blog = run(daemon, image, [], { Env }, { NetworkMode: 'net' });
  sim.runFor(9 * second);
  const words = ['curl', '-so', '/dev/null', '-w', '%{http_code} %{redirect_url}', 'localhost'];
  expect(exec(daemon, blog, words).out).toBe(expected);
});
