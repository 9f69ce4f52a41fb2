import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

/** Returns the targets that get a warning. `texts` maps each config's target to its text, or to null if it is external. */
function unreadIn(image: string, texts: Record<string, string | null>, more: object = {}): string[] {
  const entries = Object.entries(texts).map(([target, text], index) => ({ source: `c${index}`, target, text }));
  const stack = {
    services: { web: { image, configs: entries.map(({ source, target }) => ({ source, target })), ...more } },
    configs: Object.fromEntries(
      entries.map(({ source, text }) => [source, text === null ? { external: true } : { file: source }]),
    ),
  };
  const files = Object.fromEntries(entries.map(({ source, text }) => [source, text ?? '']));

  return problemsOf('unread-config', stack, { files }).map(({ message }) => / at (\S+),/.exec(message)?.[1] ?? '');
}

const main = '/etc/prometheus/prometheus.yml';
const rules = '/etc/prometheus/rules/disk.yml';
const otherFile = { command: ['--config.file=/conf/jobs.yml'] };

it.each<[string, Record<string, string | null>, object, string[]]>([
  ['its default path', { [main]: '' }, {}, []],
  ['the root folder', { '/scrape': '' }, {}, ['/scrape']],
  ['an external config in the root folder', { '/scrape': null }, {}, ['/scrape']],
  ['another ending', { '/etc/prometheus/prometheus.yaml': '' }, {}, ['/etc/prometheus/prometheus.yaml']],
  ['a path that no flag names', { '/conf/jobs.yml': '' }, {}, ['/conf/jobs.yml']],
  ['the path of its flag', { '/conf/jobs.yml': '' }, otherFile, []],
  ['the default path beside a flag', { '/conf/jobs.yml': '', [main]: '' }, otherFile, [main]],
  ['a file that its settings name', { [main]: 'rule_files: [rules/disk.yml]', [rules]: '' }, {}, []],
  ['a pattern in its settings', { [main]: 'rule_files: ["rules/*.yml"]', [rules]: '' }, {}, []],
  ['a file that its settings forget', { [main]: 'rule_files: ["*.rules"]', [rules]: '' }, {}, [rules]],
  ['a file that only an unread one names', { '/a.yml': '/b.yml', '/b.yml': '' }, {}, ['/a.yml', '/b.yml']],
  ['a file beside settings that can’t be read', { [main]: null, [rules]: '' }, {}, []],
  ['a file beside a folder that can’t be read', { '/a.yml': '' }, { volumes: ['/srv:/etc/prometheus'] }, []],
  ['a file beside its data', { '/a.yml': '' }, { volumes: ['/srv:/prometheus'] }, ['/a.yml']],
  ['a file that a script copies', { '/a': '' }, { entrypoint: ['sh', '-c', `cp /a ${main}; prometheus`] }, []],
  ['a flag with an unset variable', { '/a.yml': '' }, { command: ['--config.file=$FILE'] }, []],
])('Prometheus and %s', (_, texts, more, expected) => {
  expect(unreadIn('prom/prometheus:v3.5.0', texts, more)).toEqual(expected);
});

it.each<[string, Record<string, string>, object, string[]]>([
  ['nginx:1.27', { '/nginx': '' }, { command: ['nginx', '-g', 'daemon off;'] }, ['/nginx']],
  ['nginx:1.27', { '/usr/share/nginx/html/data.json': '' }, {}, []],
  ['nginx:1.27', { '/etc/nginx/conf.d/a.conf': 'auth_basic_user_file /users;', '/users': '' }, {}, []],
  ['redis:7', { '/cache': '' }, { command: 'redis-server /cache' }, []],
  ['redis/redis-stack', { '/redis-stack.conf': '' }, {}, []],
  ['postgres:17', { '/init.sql': '' }, {}, ['/init.sql']],
  ['postgres:17', { '/password': '' }, { environment: { POSTGRES_PASSWORD_FILE: '/password' } }, []],
  ['traefik:v3.6', { '/static': 'api: {}', '/users': 'admin-1:x' }, {}, ['/static']],
  ['traefik:v3.6', { '/traefik.yml': 'api: {}' }, {}, []],
  ['acme/shop', { '/settings': '' }, {}, []],
  ['acme/prometheus', { '/settings': '' }, {}, []],
])('%s with %j and %j never reads %j', (image, texts, more, expected) => {
  expect(unreadIn(image, texts, more)).toEqual(expected);
});
