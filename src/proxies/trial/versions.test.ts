import { expect, it } from 'vitest';
import { CopyView } from '../../trials/connections/copy-view';
import type { Services } from '../../trials/connections/testing/stacks';
import { whoami } from '../../trials/connections/testing/stacks';
import { openProxy } from './testing/routes';

const works = 'forward s_web/ 200';

async function resultOf(proxy: Services[string]): Promise<string | undefined> {
  const opened = await openProxy({ web: whoami(), proxy });
  if (new CopyView(opened.trial).tasksOf('s_proxy').length === 0) return 'exits';
  return Object.values(opened.tryAll())[0];
}

it.each([
  ['1.25', 'http2 on;', works],
  ['1.25.0', 'http2 on;', 'exits'],
  ['1.22', 'add_header A $connection_requests;', works],
  ['1.22', 'add_header A $connection_upgrade;', 'exits'],
  ['1.22', 'location /a { rewrite ^ /b permanant; }', `${works}, unknown rewrite`],
])('nginx %s with "%s": %s', async (tag, line, result) => {
  const files = { '/etc/nginx/conf.d/default.conf': `server { ${line} location / { proxy_pass http://web; } }` };
  expect(await resultOf({ image: `nginx:${tag}`, files })).toBe(result);
});

it('nginx refuses a byte-order mark', async () => {
  const files = { '/etc/nginx/conf.d/default.conf': '\ufeff# A\nserver { location / { proxy_pass http://web; } }' };
  expect(await resultOf({ image: 'nginx:1.27', files })).toBe('exits');
});

it.each([
  ['2.8', 'option forwarded', works],
  ['2.6', 'option forwarded', `${works}, unknown option forwarded`],
  ['2.6', 'backend spare\nhttp-request deny if { methd POST }', `${works}, unknown http-request`],
  ['2.6', 'http-response set-header A "b; c" if TRUE\nhttp-request set-header B b\\ c\nlog-format "%ci %b"', works],
  ['2.6', 'http-request set-header A ""', works],
  ['2.6', 'http-response set-header A b; c', `${works}, unknown http-response set-header`],
  ['2.6', 'http-request replace-header A b c d', `${works}, unknown http-request replace-header`],
  ['2.6', 'log-format %ci %b', `${works}, unknown log-format`],
  ['2.6', 'backend spare\nhttp-request return content-type text/plain string "a b"', works],
  [
    '2.6',
    'backend spare\nhttp-request return content-type text/plain string a b',
    `${works}, unknown http-request return`,
  ],
  ['2.6', 'server a web:80', 'exits'],
])('HAProxy %s with %j: %s', async (tag, lines, result) => {
  const files = { '/usr/local/etc/haproxy/haproxy.cfg': `listen in\nmode http\nbind :80\nserver a web:80\n${lines}\n` };
  expect(await resultOf({ image: `haproxy:${tag}`, files })).toBe(result);
});

it.each([
  ['2.8', 'log_skip', works],
  ['2.6', 'log_skip', 'exits'],
  ['2.8', 'encode gzipp', `${works}, unknown encode`],
])('Caddy %s with "%s" in another site: %s', async (tag, line, result) => {
  const files = { '/etc/caddy/Caddyfile': `http://a.test {\nreverse_proxy web\n}\nhttp://b.test {\n${line}\n}\n` };
  expect(await resultOf({ image: `caddy:${tag}`, files })).toBe(result);
});
