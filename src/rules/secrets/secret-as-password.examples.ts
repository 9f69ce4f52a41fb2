import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { db } from '../data/testing/files';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { secretAsPassword } from './secret-as-password';

export const examples: readonly Example[] = [
  {
    bad: `${service('secrets: [key], environment: {PASSWORD: /run/secrets/key}')}secrets: {key: {external: true}}`,
    marks: '/run/secrets/key',
    fine: `${service('secrets: [key], environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
  },
];

const path = '/run/secrets/key';

const having = (image: string, variable: string, more: object = {}) =>
  db({ image, environment: { POSTGRES_PASSWORD: undefined, [variable]: path }, ...more });
const redis = (command: string | string[]) => db({ image: 'redis:7', environment: undefined, command });
const scripts = { volumes: ['./init:/docker-entrypoint-initdb.d'] };

export const tables = [
  table(
    inFiles(secretAsPassword),
    [
      'a database’s password is the path of a secret',
      db(
        { image: 'postgres:17', secrets: ['key'], environment: { POSTGRES_PASSWORD: path } },
        { secrets: { key: { external: true } } },
      ),
      /^harm.*as the password/,
    ],
    ['the password is no path', db({ environment: { POSTGRES_PASSWORD: 'plum' } })],
    ['the service has no secret', db({ secrets: undefined })],
    ['the path is in a label', db({ environment: undefined, labels: { password: path } })],
    ['an own entry point may read the file', db({ entrypoint: '/own.sh' }), /^note.*reads the file itself/],
    ['the server reads its password before any mounted script', db(scripts), 'harm'],
    ['a mounted script may read another variable', having('postgres:17', 'API_TOKEN', scripts), 'note'],
    ['the variable has the user', having('postgres:17', 'POSTGRES_USER'), /^warning.*as the value/],
    ['it isn’t a database’s password', having('grafana/grafana', 'GF_SECURITY_ADMIN_PASSWORD'), 'warning'],
    ['it is a tunnel’s token', having('cloudflare/cloudflared', 'TUNNEL_TOKEN'), 'warning'],
    ['a known program listens on no port', having('ngrok/ngrok', 'NGROK_AUTHTOKEN'), 'warning'],
    ['it is an application’s key', having('n8nio/n8n', 'N8N_ENCRYPTION_KEY'), 'warning'],
    ['it is the token of Traefik’s DNS provider', having('traefik:v3.6', 'DO_AUTH_TOKEN'), 'warning'],
    ['it is the key of Traefik’s DNS provider', having('traefik:v3.6', 'OVH_CONSUMER_KEY'), 'warning'],
    ['MySQL’s own image follows the path', having('mysql/mysql-server', 'MYSQL_ROOT_PASSWORD')],
    ['Watchtower follows the path', having('containrrr/watchtower', 'WATCHTOWER_HTTP_API_TOKEN')],
    ['the image is unknown', having('acme/app', 'DB_PASS'), 'note'],
    ['the command uses the variable', having('acme/app', 'DB_PASS', { command: 'sh -c "run < $$DB_PASS"' })],
    ['the name ends in _FILE', having('traefik:v3.6', 'DO_AUTH_TOKEN_FILE')],
    ['the name starts with FILE__', having('acme/app', 'FILE__PASSWORD')],
    ['a TLS key is kept in a file', having('registry:2', 'REGISTRY_HTTP_TLS_KEY')],
    ['credentials are kept in a file', having('traefik:v3.6', 'GOOGLE_APPLICATION_CREDENTIALS')],
    ['the password of a key is no file', having('acme/app', 'TLS_KEY_PASSWORD'), 'note'],
    ['the path follows a flag', redis(['redis-server', '--requirepass', path]), /^harm.*as the password/],
    ['the flag is in a script', redis(['sh', '-c', `redis-server --requirepass ${path}`]), 'harm'],
    ['the script reads the file', redis(`sh -c 'redis-server --requirepass $$(cat ${path})'`)],
  ),
];
