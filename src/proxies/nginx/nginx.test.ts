import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../simulation/daemon/testing/node';
import { second } from '../../simulation/runtime';

/** Starts nginx with the given configuration and a whoami backend. `sh` and `get` run in nginx's container. */
function site(server: string) {
  const { daemon, sim } = testNode({ preload: ['nginx:alpine', 'traefik/whoami'] });
  run(daemon, 'traefik/whoami', [], {}, {}, 'app');
  const web = run(daemon, 'nginx:alpine', [], {}, {}, 'web');
  sim.runFor(second);
  const sh = (line: string) => exec(daemon, web, ['sh', '-c', line]);
  const file = '/etc/nginx/conf.d/default.conf';
  const { err, code } = sh(`cat > ${file} <<'END'\n${server}\nEND\nnginx -s reload`);
  const logs = () => web.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  return { sh, sim, err, code, logs, get: (path: string) => sh(`curl -s http://localhost:8080${path}`).out };
}

it('nginx exposes the regex captures of server_name as variables', () => {
  const { sh } = site('server { listen 8080; server_name ~^(?<sub>.+)\\.demo$; return 200 "$sub $1"; }');
  expect(sh('curl -s -H Host:web.demo localhost:8080').out).toBe('web web');
});

it('nginx serves static files, return directives and proxied requests by location', () => {
  const { get, sh, logs } = site(`
    upstream apps { server app:80; }
    server {
      listen 8080;
      root /usr/share/nginx/html;
      location / { try_files $uri $uri/ =404; }
      location = /health { access_log off; return 200 "fine\\n"; }
      location /api/ { proxy_set_header X-Asked $request_uri; proxy_pass http://apps/v1/; }
      location = /who { return 200 "$server_addr $hostname"; }
      location ~ ^/user/(\\d+)$ { return 200 "user $1 of $host"; }
      location /old { rewrite ^/old/(.*)$ /$1 last; }
      location /private { deny all; }
    }`);
  expect(get('/')).toContain('<h1>Welcome to nginx!</h1>');
  expect(sh('echo hi > /usr/share/nginx/html/a') && get('/old/a')).toBe('hi\n');
  expect(get('/health')).toBe('fine\n');
  expect(get('/api/x?y=1')).toMatch(/^Hostname: [\s\S]*GET \/v1\/x\?y=1 [\s\S]*X-Asked: \/api\/x\?y=1/);
  expect(get('/who')).toMatch(/^127\.0\.0\.1 [0-9a-f]{12}$/);
  expect(get('/user/7')).toBe('user 7 of localhost');
  expect(get('/private')).toContain('403 Forbidden');
  expect(get('/../../etc/passwd')).toContain('404 Not Found');
  expect(sh('curl -s localhost:80').code).toBe(7);
  expect(logs().at(-1)).toMatch(
    /^127\.0\.0\.1 - - \[01\/Jan\/\d+:[\d:]+ \+0000\] "GET \S+ HTTP\/1\.1" 404 \d+ "-" "curl/,
  );
});

it("nginx's stream block forwards a non-HTTP protocol, such as Redis", () => {
  const { daemon, sim } = testNode({ preload: ['nginx:alpine', 'redis'] });
  run(daemon, 'redis', [], {}, {}, 'store');
  const conf = 'events {}\nstream { upstream s { server store:6379; } server { listen 7000; proxy_pass s; } }\n';
  const web = run(daemon, 'nginx:alpine', [
    'sh',
    '-c',
    `echo '${conf}' > /etc/nginx/nginx.conf; nginx -g 'daemon off;'`,
  ]);
  sim.runFor(second);
  const redis = run(daemon, 'redis', []);
  sim.runFor(second);
  const address = web.sandbox!.endpoints[0]!.address.replace(/\/.*/, '');
  const sh = (line: string) => exec(daemon, redis, ['sh', '-c', line]).out;
  expect(sh(`printf 'set a 1\\nget a\\nquit\\nget a\\n' | redis-cli -h ${address} -p 7000`)).toBe('OK\n1\n');
  expect(sh('redis-cli get a')).toBe('\n');
});

it.each([
  ['server { listen 80 }', 'unexpected "}" in /etc/nginx/conf.d/default.conf:1'],
  ['server {\n listen 80;\n', 'unexpected end of file, expecting "}" in /etc/nginx/conf.d/default.conf:4'],
  ['server {\n location / { proxy_pass http://nobody:3000; }\n}', 'host not found in upstream "nobody" in'],
  [
    'server {\n listen 80;\n root /srv\n index a.html;\n}',
    'invalid number of arguments in "root" directive in /etc/nginx/conf.d/default.conf:4',
  ],
  [
    'server {\n listen 80\n location / { return 200; }\n}',
    'directive "listen" is not terminated by ";" in /etc/nginx/conf.d/default.conf:3',
  ],
  ['server {\n location /;\n}', 'directive "location" has no opening "{" in /etc/nginx/conf.d/default.conf:2'],
  ['server { lisen 80; }', 'unknown directive "lisen" in'],
  ['server { gzip yes; }', 'invalid value "yes" in "gzip" directive, it must be "on" or "off" in'],
  ['server { listen 443 ssl; ssl_certificate /etc/ssl/site.crt; }', 'cannot load certificate "/etc/ssl/site.crt"'],
  ['http { }', '"http" directive is not allowed here in /etc/nginx/conf.d/default.conf:1'],
])("nginx -s reload rejects the configuration %j with nginx's real error message", (server, why) => {
  const { err, code } = site(server);
  expect(err).toContain(`nginx: [emerg] ${why}`);
  expect(code).toBe(1);
});

it('nginx accepts an IP address in proxy_pass without trying to resolve it', () => {
  expect(site('server { location / { proxy_pass http://127.0.0.1:8081/; } }').code).toBe(0);
});

it('nginx starts as a non-root user only if that user can create its cache folders', () => {
  const { daemon, sim } = testNode({ preload: ['nginx'] });
  const starts = (Tmpfs: Readonly<Record<string, string>>) => {
    const container = run(daemon, 'nginx', [], { User: 'nginx' }, { Tmpfs });
    sim.runFor(second);
    return [container.status, container.logs.read({ stdout: true, stderr: true }).at(-1)?.text];
  };
  expect(starts({})[0]).toBe('exited');
  expect(starts({ '/data': '' })).toEqual([
    'exited',
    'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)',
  ]);
  expect(starts({ '/var/cache/nginx': '' })[0]).toBe('running');
});

// The expected output comes from the real nginx 1.22 and Redis 7.0.
it('nginx applies map, error_page, rewrite, auth_basic and others, and logs directives it ignores', () => {
  const { sh, get, logs } = site(`
    map $uri $kind { default other; ~^/map/(?<rest>.+) got-$rest; }
    upstream same { ip_hash; server localhost:8081; server app:80; }
    server { listen 8081; location / { return 200 "$request_method $request_uri"; } location /go { return 302 http://localhost:8081/x; } }
    server {
      listen 8080;
      error_page 404 = @other;
      location @other { return 200 "other"; }
      location /map { default_type application/json; expires 1h; return 200 "$kind"; }
      location /api/ { client_max_body_size 5; allow 127.0.0.0/8; deny all; proxy_pass http://localhost:8081/; }
      location /same { proxy_pass http://same; }
      location /late { set $name app; proxy_pass http://$name; }
      location /old { rewrite ^/old(.*) /new$1 permanent; }
      location /cors { if ($request_method = OPTIONS) { add_header X-C 1; return 204; } return 404; }
      location /auth { auth_basic x; auth_basic_user_file /tmp/users; proxy_pass http://localhost:8081; }
      location /sub { limit_rate 1k; return 444; }
    }`);
  expect(get('/map/a -i')).toMatch(/Content-Type: application\/json[\s\S]*max-age=3600[\s\S]*got-a$/);
  expect(get('/api/a%20b')).toBe('GET /a%20b');
  expect(get('/api/ -d 123456')).toContain('413 Request Entity Too Large');
  expect(get('/api/ -T /dev/null') + get('/api/ -F a=1')).toBe('PUT /nullPOST /');
  expect(get('/api -I') + get('/api/go -I')).toMatch(/:8080\/api\/\r[\s\S]*:8080\/api\/x\r/);
  expect(get('/same').slice(0, 3)).toBe(get('/same').slice(0, 3));
  expect(get('/late')).toContain('502 Bad Gateway');
  expect(get('/old/x?a=1 -I')).toContain('/new/x?a=1');
  expect(get('/cors -i -X OPTIONS') + get('/cors')).toMatch(/X-C: 1\r\n\r\nother$/);
  sh('echo u:{PLAIN}p > /tmp/users');
  expect(get('/auth -u u:p') + get('/auth -u u:wrong')).toMatch(/^GET \/auth<html>[\s\S]*401 Authorization Required/);
  expect(sh('curl -s localhost:8080/sub').code).toBe(52);
  expect(logs().join('\n')).toMatch(/no resolver defined to resolve app[\s\S]*ignores the directive "limit_rate"/);
  expect(sh('nginx -t -c /tmp/none').err).toContain('configuration file /tmp/none test failed');
  expect(sh('curl -x app:80 localhost:8080').err).toContain('is not simulated');
  expect(sh('curl -f --retry 1 --retry-all-errors localhost:1').err).toContain('Will retry');
});

it('Redis checks key types, requires its password, rejects unsimulated commands, and shuts down', () => {
  const { daemon, sim } = testNode({ preload: ['redis'] });
  const redis = run(daemon, 'redis', ['--requirepass', 'p'], { Env: ['REDISCLI_AUTH=p'] });
  sim.runFor(second);
  const sh = (line: string) => exec(daemon, redis, ['sh', '-c', line]);
  const ask = (...lines: readonly string[]) => sh(`echo '${lines.join('\n')}' | redis-cli`).out;
  expect(ask('zadd z 2 b 1 a', 'zincrby z 5 a', 'zrange z 0 -1 withscores')).toBe('2\n6\nb\n2\na\n6\n');
  expect(ask('sadd s a a', 'type s', 'lpush s x')).toMatch(/^1\nset\nWRONGTYPE/);
  expect(ask('rpush l a', 'lpop l', 'exists l', 'set a 1 px 5000', 'ttl a', 'get')).toMatch(
    /^1\na\n0\nOK\n5\nERR wrong/,
  );
  for (const line of ['xlen a', '--cluster reshard a:1'])
    expect(sh(`redis-cli ${line}`)).toMatchObject({ code: 1, err: expect.stringContaining('simulated') });
  expect(sh(`printf 'ping\\nauth x\\nauth p\\nping' | REDISCLI_AUTH= redis-cli`).out).toMatch(
    /NOAUTH[\s\S]*WRONGPASS[\s\S]*PONG\n$/,
  );
  sh('redis-cli -a p shutdown');
  sim.runFor(second);
  expect(redis).toMatchObject({ status: 'exited', exitCode: 0 });
});

it('nginx interleaves weighted upstream servers evenly', () => {
  const { get } = site(`
    upstream both { server 127.0.0.1:81 weight=30; server 127.0.0.1:82 weight=10; }
    server { listen 81; return 200 a; }
    server { listen 82; return 200 b; }
    server { listen 8080; location / { proxy_pass http://both; } }`);
  expect(Array.from({ length: 8 }, () => get('/')).join('')).toBe('aabaaaba');
});

it('nginx needs writable folders in a read-only container, and CHOWN if capabilities are dropped', () => {
  const { daemon, sim } = testNode({ preload: ['nginx'] });
  const last = (limits: Parameters<typeof run>[4], User = '') => {
    const container = run(daemon, 'nginx', [], { User }, limits);
    sim.runFor(second);
    return container.running ? 'runs' : container.logs.read({ stdout: true, stderr: true }).at(-1)?.text;
  };
  const caches = { '/var/cache/nginx': '' };
  expect(last({ ReadonlyRootfs: true })).toContain('client_temp" failed (30: Read-only file system)');
  expect(last({ ReadonlyRootfs: true, Tmpfs: caches })).toContain('open() "/run/nginx.pid" failed (30');
  expect(last({ ReadonlyRootfs: true, Tmpfs: { ...caches, '/var/run': '' } })).toBe('runs');
  expect(last({ ReadonlyRootfs: true }, 'nginx')).toContain('(30: Read-only file system)');
  expect(last({ CapDrop: ['ALL'] })).toContain('chown("/var/cache/nginx/client_temp", 101) failed');
  expect(last({ CapDrop: ['ALL'], CapAdd: ['CHOWN', 'SETUID', 'SETGID'] })).toBe('runs');
});

// The expected output of the following tests comes from the real nginx 1.22.
it.each([
  ['location / { proxy_pass app:80; }', 'invalid URL prefix'],
  ['location ~ a { proxy_pass http://app/b; }', '"proxy_pass" cannot have URI part'],
  ['location / { } location ^~ / { }', 'duplicate location "/"'],
  ['root /a; root /b;', '"root" directive is duplicate'],
  [`return 200 \${APP_ENV};`, 'unknown "app_env" variable'],
  [`listen \${PORT};`, `host not found in "\${PORT}" of the "listen" directive`],
  ['listen 443 ssl;', 'no "ssl_certificate" is defined'],
  ['listen 81 default_server; } server { listen *:81 default_server;', 'a duplicate default server for 0.0.0.0:81'],
  ['} upstream none { } server {', 'no servers are inside upstream'],
  ['client_max_body_size 10MB;', '"client_max_body_size" directive invalid value'],
  ['access_log /dev/stdout json;', 'unknown log format "json"'],
])('nginx rejects a server block that contains: %s', (lines, why) => {
  const { err, code } = site(`server { ${lines} }`);
  expect([code, err]).toEqual([1, expect.stringContaining(why)]);
});

it('nginx accepts variables from map, captures and set, and unknown ones if an included file is missing', () => {
  const { sh, code } =
    site(`map $uri $Kind { ~(?<last>.)$ 1; } server { listen [::]:80 default_server; listen 80 default_server;
    location = / { set $own 1; return 200 "$kind $last $own $1 $upstream_addr"; } location / { } location ~ / { } location ~ / { } }`);
  expect([code, sh('nginx -tq')]).toEqual([0, expect.objectContaining({ err: '', code: 0 })]);
  expect(site('server { include /etc/ssl/own.conf; listen 443 ssl; return 200 $own; }').code).toBe(0);
});

it("nginx's limit_req rejects excess requests with nodelay, and delays them otherwise", () => {
  const { sh, sim } =
    site(`limit_req_zone $binary_remote_addr zone=one:1m rate=1r/s; limit_req_zone $host zone=two:1m rate=10r/s;
    server { listen 8080; location /now { limit_req zone=one burst=2 nodelay; limit_req_status 429; empty_gif; }
      location /slow { limit_req zone=two burst=1; empty_gif; } }`);
  const codes = (path: string) =>
    sh(`for i in 1 2 3 4 5; do curl -so /dev/null -w '%{http_code} ' localhost:8080/${path}; done`).out;
  expect(codes('now')).toBe('200 200 200 429 429 ');
  sim.runFor(second);
  expect(codes('now')).toBe('200 429 429 429 429 ');
  expect(codes('slow')).toBe('200 200 200 200 200 ');
});

it("nginx exposes an upstream's response headers as $upstream_http_ variables", () => {
  const { get } =
    site(`server { listen 8080; location / { proxy_pass http://127.0.0.1:81; add_header X-Seen $upstream_http_x_id; } }
    server { listen 81; add_header X-Id abc; return 200 hi; }`);
  expect(get('/ -i')).toContain('X-Seen: abc');
});

it('nginx controls access with auth_request, limit_except and satisfy any', () => {
  const { get } = site(`server { listen 8080; location / { auth_request /check; proxy_pass http://app; }
    location = /check { internal; if ($http_x_token = good) { return 204; } return 401; }
    location /read { limit_except GET { deny all; } proxy_pass http://app; }
    location /near { satisfy any; allow 127.0.0.1; deny all; auth_basic x; auth_basic_user_file /none; proxy_pass http://app; } }`);
  const status = (words: string) => get(`${words} -o /dev/null -w '%{http_code}'`);
  const asked = ['/', '/ -H X-Token:good', '/check', '/read -I', '/read -d a', '/near'];
  expect(asked.map(status).join(' ')).toBe('401 200 404 200 403 200');
});

it('nginx applies sub_filter, returns 304 for a matching ETag, and skips add_header on error pages', () => {
  const { get, sh } =
    site(`server { listen 8080; root /usr/share/nginx/html; add_header X-Good 1; error_page 404 /50x.html;
    location /sub/ { proxy_pass http://localhost:8080/; sub_filter 'WELCOME to' 'Hello, $host:'; } location /go { return 302 /; } }`);
  expect(get('/sub/').match(/Hello.*!|Welcome to/g)).toEqual(['Hello, localhost: nginx!', 'Welcome to']);
  expect(get('/none -I')).toMatch(/^HTTP\/1.1 404 (?![\s\S]*X-Good)/);
  expect(get('/go -I')).toMatch(/^HTTP\/1.1 302 Moved Temporarily\r/);
  const tag = /ETag: (.*)/.exec(get('/ -I'))![1];
  expect(sh(`curl -sw '%{http_code}' -H 'If-None-Match: ${tag}' localhost:8080`).out).toBe('304');
});

it("nginx writes empty values and quotes in its access log as the log_format's escape option says", () => {
  const { get, logs } = site(`log_format j escape=json '{"user":"$remote_user","from":"$http_referer"}';
    log_format p '$remote_user $http_referer $upstream_status'; upstream two { server app:81; server app:80 backup; }
    server { listen 8080; location /j { access_log /dev/stdout j; return 204; } location /p { access_log /dev/stdout p; proxy_pass http://two; } }`);
  for (const words of [`/j -e 'a"b'`, '/p -u ann:x']) get(words);
  expect(logs().filter((line) => /^(?:\{|ann)/.test(line))).toEqual(['{"user":"","from":"a\\"b"}', 'ann - 502, 200']);
});
