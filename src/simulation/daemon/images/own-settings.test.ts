import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { exec, run, testNode } from '../testing/node';
import { Catalogue } from './catalogue';
import table from './catalogue/own-settings.json';
import { Registry } from './registry';
import { envToMap } from './words';

const catalogue = new Catalogue();
const imageOf = (name: string) => catalogue.get(...(name.split(':') as [string, string?]));
const usual = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

it('every row of own-settings.json names images that are in the catalogue', () => {
  expect(table.flatMap(({ images }) => images.split(' ')).filter((name) => !catalogue.has(name))).toEqual([]);
});

it("an image's variables are in the same order as in the real image", () => {
  expect(imageOf('postgres:9.6').env).toEqual([
    `PATH=${usual}:/usr/lib/postgresql/9.6/bin`,
    'GOSU_VERSION=1.14',
    'LANG=en_US.utf8',
    'PG_MAJOR=9.6',
    'PG_VERSION=9.6.24',
    'PGDATA=/var/lib/postgresql/data',
  ]);
});

it.each([
  ['postgres:16-alpine', 'PATH', usual],
  ['bitnami/postgresql', 'GOSU_VERSION', undefined],
  ['nginx', 'NJS_VERSION', '0.8.10'],
  ['nginx:1.25-alpine', 'PKG_RELEASE', '1'],
  ['nginx:alpine-slim', 'NJS_VERSION', undefined],
  ['nginx:1.99', 'NJS_VERSION', undefined],
  ['golang:1.20', 'GOTOOLCHAIN', undefined],
  ['mongo:7', 'MONGO_MAJOR', '7.0'],
  ['ghost:5', 'GHOST_VERSION', undefined],
  ['ghost:5.80.1-alpine', 'GHOST_VERSION', '5.80.1'],
  ['wordpress:6', 'APACHE_ENVVARS', '/etc/apache2/envvars'],
  ['wordpress:fpm', 'APACHE_ENVVARS', undefined],
  ['openjdk:11-jre-slim', 'JAVA_HOME', '/usr/local/openjdk-11'],
])('the image %s has the variable %s=%s', (image, name, value) => {
  expect(envToMap(imageOf(image).env).get(name)).toBe(value);
});

it("an image's stop signal and user apply only from the release that introduced them", () => {
  const signals = ['7.0', '7.1', '7.2.10', '7.2', '8'].map((tag) => imageOf(`php:${tag}-apache`).stopSignal);
  expect(signals).toEqual([undefined, 'SIGWINCH', undefined, 'SIGWINCH', 'SIGWINCH']);
  const users = ['haproxy:2.3', 'haproxy:2.4', 'haproxytech/haproxy-alpine'].map((name) => imageOf(name).user);
  expect(users).toEqual([undefined, 'haproxy', undefined]);
});

it.each([
  ['haproxy', 'id -u; pwd; touch a && echo ~', '99\n/var/lib/haproxy\n/var/lib/haproxy\n'],
  ['openjdk:17', 'which java', '/usr/java/openjdk-17/bin/java\n'],
  ['node:16', 'yarn -v', '1.22.19\n'],
  ['wordpress', 'cd $PHP_INI_DIR/conf.d && pwd', '/usr/local/etc/php/conf.d\n'],
])("programs in %s see the image's user, paths and versions", (image, script, out) => {
  const { daemon } = testNode({ registry: new Registry(), preload: [image] });
  expect(exec(daemon, run(daemon, image, ['sleep', '99']), ['sh', '-c', script]).out).toBe(out);
});

it.each(['php:apache', 'php:fpm'])("a container of %s exits on its image's stop signal", (image) => {
  const { daemon, sim } = testNode({ registry: new Registry(), preload: [image] });
  const container = run(daemon, image);
  sim.runFor(second);
  daemon.containers.kill(container, container.stopSignal);
  sim.runFor(second);
  expect(container.status).toBe('exited');
});
