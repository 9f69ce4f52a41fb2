import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { exec, run, testNode } from '../testing/node';

/** Starts one server per name on a shared network. `sh` returns a script's output and exit code. */
function cluster(image: string, names: string[], words: (name: string) => string, Env: string[] = []) {
  const { daemon, sim } = testNode({ preload: [image] });
  const usual = { subnets: [], internal: false, attachable: false, ipv6: false, options: {}, labels: {} };
  daemon.networks.create({ ...usual, name: 'net', driver: 'bridge' });
  const all = names.map((name) => run(daemon, image, words(name).split(' '), { Env }, { NetworkMode: 'net' }, name));
  sim.runFor(2 * second);
  const sh = (at: number, script: string) => exec(daemon, all[at]!, ['sh', '-c', `(${script}) 2>&1; echo $?`]).out;
  return { sh, stop: (at: number) => all[at]!.running?.end(137) };
}

const login = 'MC_HOST_m=http://minioadmin:minioadmin@localhost:9000';

it("MinIO's mc checks the server address and the credentials, including a password from a secret", () => {
  const { sh } = cluster('minio/minio', ['s3'], () => 'server /data', ['MINIO_ROOT_USER=admin']);
  sh(0, 'mkdir -p /run/secrets; echo password1 > /run/secrets/secret_key');
  expect(sh(0, 'mc alias set a http://s3:9000 admin password1')).toBe('Added `a` successfully.\n0\n');
  expect(sh(0, 'mc alias set a http://s3:9000 admin minioadmin')).toMatch(/signature .* does not match.*\n1\n$/);
  expect(sh(0, 'mc config host add a http://s3:9 admin password1')).toMatch(/connection refused\.\n1\n$/);
  expect(sh(0, 'mc alias set b http://s3:9000 bob password2')).toMatch(/does not exist in our records\.\n1\n$/);
  expect(sh(0, 'mc admin user add a bob password2 && mc alias set b http://s3:9000 bob password2')).toMatch(
    /taken as done\nAdded `b` successfully\.\n0\n$/,
  );
});

it("MinIO's mc copies and removes objects, and anonymous clients can read only public ones", () => {
  const { sh } = cluster('minio/minio', ['s3'], () => 'server /data', [login]);
  sh(0, 'mkdir -p /d/e; echo a > /d/e/f; mc mb m/one; mc cp -r /d m/one; echo bb | mc pipe m/one/z');
  expect(sh(0, 'mc ls m/one | cut -c 26-')).toBe('     3B STANDARD z\n     0B d/\n0\n');
  expect(sh(0, 'mc cp -r m/one/d/ /out && cat /out/e/f')).toBe('`m/one/d/e/f` -> `/out/e/f`\na\n0\n');
  expect(sh(0, 'curl -s localhost:9000/one/z')).toContain('<Code>AccessDenied</Code>');
  expect(sh(0, 'mc anonymous set download m/one > /dev/null; curl -s localhost:9000/one/z')).toBe('bb\n0\n');
  expect(sh(0, 'mc rm m/one/z; mc cat m/one/z')).toMatch(/^Removed .*Object does not exist\.\n1\n$/s);
  expect(sh(0, 'mc rb m/one')).toMatch(/is not empty.*\n1\n$/);
  expect(sh(0, 'mc mirror /d m/one; mc ls m/one')).toMatch(/^(?:#.*taken as done\n){2}0\n$/);
});

it('the servers of a distributed MinIO share their objects, and need a majority to write', () => {
  const { sh, stop } = cluster('minio/minio', ['m1', 'm2', 'm3', 'm4'], () => 'server http://m{1...4}/data', [login]);
  sh(0, 'mc mb m/one; echo a | mc pipe m/one/a');
  for (const at of [0, 1]) stop(at);
  expect(sh(3, 'mc cat m/one/a')).toBe('a\n0\n');
  expect(sh(3, 'mc mb m/two')).toMatch(/<ERROR>.*\n1\n$/);
});

it('etcd members share their keys, and refuse writes without a majority', () => {
  const members = '--initial-cluster e1=http://e1:2380,e2=http://e2:2380,e3=http://e3:2380';
  const { sh, stop } = cluster(
    'quay.io/coreos/etcd:v3.5.0',
    ['e1', 'e2', 'e3'],
    (name) => `etcd --name ${name} ${members}`,
  );
  sh(0, 'etcdctl put ab 2; etcdctl put a 1; etcdctl put b 3');
  stop(0);
  expect(sh(1, 'etcdctl --endpoints e1:2379,e3:2379 get a --prefix')).toBe('a\n1\nab\n2\n0\n');
  expect(sh(1, 'etcdctl del a --prefix; etcdctl member list | wc -l')).toBe('2\n3\n0\n');
  stop(1);
  expect(sh(2, 'etcdctl put c 4')).toBe('Error: context deadline exceeded\n1\n');
  expect(sh(2, 'etcdctl endpoint health')).toMatch(/is unhealthy.*\nError: unhealthy cluster\n1\n$/);
});

it.each([
  ['v2.3.8', '-name old', '{"action":"get","node":{"key":"/a/b","value":"1","modifiedIndex":4,"createdIndex":4}}\n'],
  ['v3.5.0', 'etcd', '404 page not found\n'],
])('etcd %s started with "%s" responds to /v2/keys with %s', (tag, words, expected) => {
  const { sh } = cluster(`quay.io/coreos/etcd:${tag}`, ['e1'], () => words);
  sh(0, 'apt-get update; apt-get install -y curl; curl -X PUT -d value=1 localhost:2379/v2/keys/a/b');
  expect(sh(0, 'curl -s localhost:2379/v2/keys/a/b')).toBe(`${expected}0\n`);
});
