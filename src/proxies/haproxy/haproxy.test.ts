import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../simulation/daemon/testing/node';
import { second } from '../../simulation/runtime';

/** Starts HAProxy with the given configuration and two backend servers. */
function proxy(text: string, image = 'haproxy:3.1', folder = '/usr/local/etc/haproxy') {
  const { daemon, sim } = testNode({ preload: [image, 'traefik/whoami', 'curlimages/curl'] });
  const names = ['one', 'two'].map((name) => run(daemon, 'traefik/whoami', [], {}, {}, name).shortId);
  daemon.disk.files.write('/srv/haproxy.cfg', text);
  const binds = { Binds: [`/srv/haproxy.cfg:${folder}/haproxy.cfg`] };
  const web = run(daemon, image, [], {}, binds, 'web');
  const client = run(daemon, 'curlimages/curl', ['sleep', 'infinity']);
  sim.runFor(second);
  const get = (path: string, ...more: string[]) =>
    exec(daemon, client, ['curl', '-sf', ...more, `http://web:8080${path}`]).out;
  return { daemon, names, get, web, log: () => web.logs.read({ stdout: true, stderr: true }).map((line) => line.text) };
}

it('HAProxy picks a backend by its ACLs, and balances over servers round robin', () => {
  const { names, get } = proxy(`
frontend web
    bind *:8080
    acl is_one path_beg /one
    use_backend one if is_one !{ path_end .png }
    default_backend all
backend one
    server a one:80 check
backend all
    server a one:80
    server b two:80
`);
  const host = (path: string) => /Hostname: (\w+)/.exec(get(path))?.[1];
  expect([host('/'), host('/'), host('/')]).toEqual([names[0], names[1], names[0]]);
  expect([host('/one'), host('/one'), host('/one.png')]).toEqual([names[0], names[0], names[1]]);
});

it("HAProxy exits if a server's name doesn't resolve yet, as when a stack is starting", () => {
  const { web, log } = proxy('listen web\n  bind :8080\n  server a nobody:80\n');
  expect(web.exitCode).toBe(1);
  expect(log()[0]).toContain("haproxy.cfg:3] : 'server web/a' : could not resolve address 'nobody'.");
});

it('the haproxytech images also read their configuration from /etc/haproxy', () => {
  const { names, get } = proxy(
    'listen web\n  bind :8080\n  server a two:80\n',
    'haproxytech/haproxy-alpine',
    '/etc/haproxy',
  );
  expect(get('/')).toContain(`Hostname: ${names[1]}`);
});

it('HAProxy answers monitor-uri itself, and requires the password for its statistics page', () => {
  const { get } = proxy('listen web\n  bind :8080\n  monitor-uri /up\n  stats uri /stats\n  stats auth a:b\n');
  expect(get('/up')).toContain('Service ready.');
  expect(get('/stats')).toBe('');
});

it('haproxy -c accepts a valid file and reports the errors in an invalid one', () => {
  const { daemon, web, get } = proxy('listen web\n  bind :8080\n  mode http\n  http-request return string hi\n');
  const check = (text: string) =>
    exec(daemon, web, ['sh', '-c', `cd /tmp; printf '${text}' > a; haproxy -c -f a 2>&1; echo $?`]).out;
  expect(get('/')).toBe('hi');
  expect(check('frontend a\\n bind :80\\n')).toBe('0\n');
  expect(check('frontend a\\n bnd :80\\n default_backend b')).toMatch(
    /a:2] : unknown keyword 'bnd'.*default_backend: 'b'.*Missing LF.*\n1\n$/s,
  );
});

it('HAProxy applies http-request rules before choosing a backend, and http-response rules after', () => {
  const { get, log } = proxy(`
defaults
    mode http
userlist staff
    user bob insecure-password pw
frontend web
    bind :8080
    option forwardfor
    use_backend all if { path /x }
    http-request auth if { path_beg /private } !{ http_auth(staff) }
    http-request set-header X-Seen "%[dst_port] %[req.hdr(host)]" unless { ssl_fc }
    http-request add-header X-List two
    http-request del-header User-Agent
    http-request replace-path /api/(.*) /\\1
    http-request track-sc0 src
    http-response set-header X-By %b/%s
backend all
    http-request set-path /v1%[path]
    http-response set-header X-By backend
    server a one:80
`);
  const text = get('/api/x?q', '-i', '-H', 'X-List: one');
  expect(text).toMatch(/X-By: all\/a.*GET \/v1\/x\?q .*X-Forwarded-For: 1.*X-List: one, two.*X-Seen: 8080 web:8080/is);
  expect(text).not.toContain('User-Agent');
  expect(get('/private', '-w', '%{http_code}', '-u', 'bob:no')).toBe('401');
  expect(get('/private', '-w', '%{http_code}', '-u', 'bob:pw')).toBe('503');
  expect(log().filter((line) => line.includes("'http-request track-sc0'"))).toHaveLength(1);
});

it('HAProxy keeps a client on the server that its cookie names, but only in mode http', () => {
  const file =
    'listen web\n bind :8080\n cookie S insert indirect\n server a one:80 cookie ca\n server b two:80 cookie cb\n';
  const { names, get } = proxy(`${file} mode http\n`);
  expect(get('/', '-i')).toMatch(/set-cookie: S=ca; path=\/\r/i);
  for (const text of [1, 2].map(() => get('/', '-i', '-b', 'S=cb'))) {
    expect(text).toContain(`Hostname: ${names[1]}`);
    expect(text).not.toMatch(/cookie/i);
  }
  expect(get('/', '-i', '-b', 'S=gone')).toMatch(/set-cookie: S=cb/i);
  expect(proxy(file).get('/', '-i')).not.toMatch(/cookie/i);
});

it('HAProxy balances by weight over healthy servers, and shows that in its statistics and log', () => {
  const { names, get, log } = proxy(`
global
    log stdout format raw local0
defaults
    mode http
    log global
    option httplog
frontend web
    bind :8080
    stats uri /stats
    default_backend all
listen sick
    bind :81
    no log
    http-request return status 500
backend all
    option httpchk GET /health
    server a one:80 check weight 3
    server b two:80
    server idle two:80 weight 0
    server off two:80 disabled
    server sick 127.0.0.1:81 check
    server closed one:99 check
`);
  const hosts = Array.from({ length: 4 }, () => names.indexOf(/Hostname: (\w+)/.exec(get('/'))?.[1] ?? ''));
  expect(hosts.sort()).toEqual([0, 0, 0, 1]);
  const rows = get('/stats;csv')
    .split('\n')
    .filter((line) => line.startsWith('all,'))
    .map((line) => line.split(','));
  expect(rows.map((row) => `${row[1]} ${row[7]} ${row[17]}`).join()).toBe(
    'a 3 UP,b 1 no check,idle 0 no check,off 0 MAINT,sick 0 DOWN,closed 0 DOWN,BACKEND 4 UP',
  );
  expect(get('/stats')).toMatch(/all\/sick.*DOWN/);
  expect(log().join('\n')).toMatch(/:\d\d\.\d{3}\] web all\/a [\d/]+ 200 .*"GET \/ HTTP\/1.1"/);
});

it('HAProxy treats a server with a separate check port as up, and can health-check its own stats page', () => {
  const { names, get } = proxy(`
listen web
    mode http
    bind :8080
    stats uri /stats
    option httpchk GET /stats
    server a one:80 check port 8008
    server me 127.0.0.1:8080 check backup
`);
  expect(get('/')).toContain(`Hostname: ${names[0]}`);
  expect(get('/stats;csv').match(/,UP,/g)).toHaveLength(3);
});

it('HAProxy serves an error page for 429, and marks a temporary redirect as no-cache', () => {
  const { daemon, get } = proxy(`
frontend web
    mode http
    bind *:8080
    http-request deny deny_status 429 if { path /many }
    http-request redirect location /new
`);
  const client = run(daemon, 'curlimages/curl', ['sleep', 'infinity']);
  expect(exec(daemon, client, ['curl', '-s', 'http://web:8080/many']).out).toContain('too many requests');
  expect(get('/', '-i')).toContain('cache-control: no-cache');
});
