import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import type { FileInput } from '../testing/finders';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { unreadConfig } from './unread-config';

const declared = 'configs: {site: {file: site.conf}}';

export const examples: readonly Example[] = [
  {
    bad: service('configs: [site]') + declared,
    marks: 'site',
    fine: service('configs: [{source: site, target: /etc/nginx/conf.d/site.conf}]') + declared,
    files: { '/stack/site.conf': btoa('server { listen 80; }') },
  },
];

interface Input {
  readonly service: { readonly image: string; readonly [key: string]: unknown };
  /** Maps each config's target to its text, or to null if it is external. */
  readonly texts: Readonly<Record<string, string | null>>;
}

function writeFiles({ service, texts }: Input): FileInput {
  const entries = Object.entries(texts).map(([target, text], index) => ({ source: `c${index}`, target, text }));
  const stack = {
    services: { web: { ...service, configs: entries.map(({ source, target }) => ({ source, target })) } },
    configs: Object.fromEntries(
      entries.map(({ source, text }) => [source, text === null ? { external: true } : { file: source }]),
    ),
  };
  return { stack, files: Object.fromEntries(entries.map(({ source, text }) => [source, text ?? ''])) };
}

const main = '/etc/prometheus/prometheus.yml';
const rules = '/etc/prometheus/rules/disk.yml';
const flag = { command: ['--config.file=/jobs.yml'] };
const instead = (texts: Input['texts'], service: object = {}) => ({
  texts: { '/jobs.yml': undefined, ...texts },
  service,
});
const nginx = { image: 'nginx:1.27' };
const traefik = { image: 'traefik:v3.6' };

export const tables = [
  table(
    (input: Input) => inFiles(unreadConfig)(writeFiles(input)),
    [
      'a config of Prometheus lies in the root folder',
      { service: { image: 'prom/prometheus:v3.5.0' }, texts: { '/jobs.yml': '' } },
      /^harm.* at \/jobs\.yml,/s,
    ],
    ['it lies at the default path', instead({ [main]: '' })],
    ['it is external', { texts: { '/jobs.yml': null } }, 'harm'],
    ['it has another ending than the default path', instead({ '/etc/prometheus/prometheus.yaml': '' }), 'harm'],
    ['it lies in another folder', instead({ '/conf/jobs.yml': '' }), 'harm'],
    ['a flag names it', { service: flag }],
    ['a flag replaces the default path', { service: flag, texts: { [main]: '' } }, `at ${main},`],
    ['a flag has an unset variable', { service: { command: ['--config.file=$FILE'] } }],
    ['the settings name it', instead({ [main]: 'rule_files: [rules/disk.yml]', [rules]: '' })],
    ['a pattern in the settings matches it', instead({ [main]: 'rule_files: ["rules/*.yml"]', [rules]: '' })],
    ['the pattern misses it', instead({ [main]: 'rule_files: ["*.rules"]', [rules]: '' }), `at ${rules},`],
    ['only an unread config names it', { texts: { '/a.yml': '/jobs.yml' } }, ['at /jobs.yml,', 'at /a.yml,']],
    ['the settings can’t be read', instead({ [main]: null, [rules]: '' })],
    ['a mounted folder has the settings', { service: { volumes: ['/srv:/etc/prometheus'] } }],
    ['a mounted folder has only the data', { service: { volumes: ['/srv:/prometheus'] } }, 'harm'],
    ['a script copies it', { service: { entrypoint: ['sh', '-c', `cp /jobs.yml ${main}; prometheus`] } }],
    ['the image is unknown', { service: { image: 'acme/shop' } }],
    ['only the image’s name suggests the server', { service: { image: 'acme/prometheus' } }],

    [
      'only the program has the config’s name',
      instead({ '/nginx': '' }, { ...nginx, command: ['nginx', '-g', 'daemon off;'] }),
      'harm',
    ],
    ['nginx serves it', instead({ '/usr/share/nginx/html/data.json': '' }, nginx)],
    [
      'the settings of nginx name it',
      instead({ '/etc/nginx/conf.d/a.conf': 'auth_basic_user_file /users;', '/users': '' }, nginx),
    ],
    ['it is the argument of Redis', instead({ '/cache': '' }, { image: 'redis:7', command: 'redis-server /cache' })],
    [
      'it lies at the default path of Redis Stack',
      instead({ '/redis-stack.conf': '' }, { image: 'redis/redis-stack' }),
    ],
    ['it is a script for PostgreSQL', instead({ '/init.sql': '' }, { image: 'postgres:17' }), 'harm'],
    [
      'a variable names it',
      instead({ '/password': '' }, { image: 'postgres:17', environment: { POSTGRES_PASSWORD_FILE: '/password' } }),
    ],
    [
      'only one config has Traefik’s settings',
      instead({ '/static': 'api: {}', '/users': 'admin-1:x' }, traefik),
      'at /static,',
    ],
    ['it lies in Traefik’s working folder', instead({ '/traefik.yml': 'api: {}' }, traefik)],
  ),
];
