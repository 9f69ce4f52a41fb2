import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../simulation/daemon/testing/node';
import { second } from '../../simulation/runtime';

const hash = '$2a$04$ia6vy1zls8716Punp7qya.ObQfX3K1xybtfPvQylO3YYPeOXnK./u';

/** Starts Caddy with a Caddyfile and two upstreams. `get` returns a response's body and status. */
function caddy(text: string, image = 'caddy') {
  const { daemon, sim } = testNode({ preload: [image, 'traefik/whoami', 'curlimages/curl'] });
  const names = ['one', 'two'].map((name) => run(daemon, 'traefik/whoami', [], {}, {}, name).shortId);
  daemon.disk.files.write('/srv/Caddyfile', text);
  run(daemon, image, [], { Env: ['TO=two'] }, { Binds: ['/srv/Caddyfile:/etc/caddy/Caddyfile'] }, 'web');
  const client = run(daemon, 'curlimages/curl', ['sleep', 'infinity']);
  sim.runFor(second);
  const get = (url: string, ...more: string[]) =>
    exec(daemon, client, ['curl', '-s', '-w', '%{http_code}', ...more, url]).out;
  return { names, get };
}

it('Caddy routes requests by host, path and named matcher', () => {
  const { names, get } = caddy(`
{
  email a@example.com
}
(common) {
  header X-By "me" # a comment
}
http://app.example.com, :8080 {
  import common
  handle_path /api/* {
    reverse_proxy one:80
  }
  @old path /old /older*
  redir @old /new{uri} permanent
  handle {
    reverse_proxy {$TO}
  }
}
:80 {
  respond /health "fine" 201
  basic_auth /private* {
    bob ${hash}
    eve ${btoa(hash)}
  }
  respond "hello"
}
`);
  expect(get('http://web:8080/api/x')).toMatch(new RegExp(`Hostname: ${names[0]}.*GET /x HTTP.*200$`, 's'));
  expect(get('http://web/', '-H', 'Host: app.example.com')).toContain(`Hostname: ${names[1]}`);
  expect(get('http://web:8080/older', '-i')).toMatch(/301 Moved.*location: \/new\/older.*x-by: me/is);
  expect([get('http://web/health'), get('http://web/private'), get('http://web/')]).toEqual([
    'fine201',
    '401',
    'hello200',
  ]);
  const logins = ['bob:secret', 'eve:secret', 'bob:wrong', 'joe:secret'];
  expect(logins.map((login) => get('http://web/private', '-u', login)).join()).toBe('hello200,hello200,401,401');
});

it('Caddy prefers the reverse_proxy with the longest matching path', () => {
  const { names, get } = caddy(':80 {\n  reverse_proxy one:80\n  reverse_proxy /two/* two:80\n}\n');
  expect(get('http://web/')).toContain(`Hostname: ${names[0]}`);
  expect(get('http://web/two/')).toContain(`Hostname: ${names[1]}`);
});

it('Caddy reads a site without braces, redirects to HTTPS, and returns 502 for a missing upstream', () => {
  const { get } = caddy('example.com\n\nreverse_proxy missing:80\n');
  expect(get('http://web/a', '-i', '-H', 'Host: example.com')).toMatch(/308 .*location: https:\/\/example.com\/a/is);
  expect(get('https://web/', '-k', '-H', 'Host: example.com')).toBe('000');
  expect(get('https://example.com/', '-k', '--resolve', `example.com:443:${get('web', '-w', '%{remote_ip}')}`)).toBe(
    '502',
  );
});

it('Caddy applies basicauth and proxy from a version 1 Caddyfile', () => {
  const { names, get } = caddy(
    ':80 {\n  basicauth / bob secret\n  proxy /api one:80 {\n    transparent\n  }\n  tls off\n}\n',
    'stefanprodan/caddy',
  );
  expect(get('http://web/api/x', '-u', 'bob:wrong')).toBe('401');
  expect(get('http://web/api/x', '-u', 'bob:secret')).toContain(`Hostname: ${names[0]}`);
});

it('Caddy expands snippet arguments and request placeholders, and evaluates the common matchers', () => {
  const { get } = caddy(`
(says) {
  respond "{args[0]} {args.1} {method} {path} {query} {other}"
}
:80 {
  @key header X-Key v*
  @sheets {
    path *.css
    not path /own/*
  }
  @far not remote_ip private_ranges
  @number {
    path_regexp ^/n[0-9]+$
    query a=1
  }
  @everything client_ip 0.0.0.0/0
  respond @key key
  respond @sheets sheet
  respond @far far
  respond @number number
  respond @everything rest
}
:81 {
  import says good day
}
`);
  expect(get('http://web:81/x?a=1')).toBe('good day GET /x a=1 {other}200');
  expect(get('http://web/', '-H', 'X-Key: value')).toBe('key200');
  const paths = ['/a/b.css', '/own/b.css', '/n12?a=1', '/n12?a=2'];
  expect(paths.map((path) => get(`http://web${path}`)).join()).toBe('sheet200,rest200,number200,rest200');
});

it('Caddy picks upstreams by lb_policy, and changes request headers with header_up', () => {
  const { names, get } = caddy(`
:80 {
  reverse_proxy one two {
    lb_policy first
    header_up X-Asked {path}
    header_up -User-Agent
  }
}
:81 {
  reverse_proxy one two {
    lb_policy weighted_round_robin 1 3
  }
}
`);
  const ofFirst = (url: string) => [1, 2, 3, 4].filter(() => get(url).includes(names[0]!)).length;
  expect([ofFirst('http://web/'), ofFirst('http://web:81/')]).toEqual([4, 1]);
  expect(get('http://web/a').match(/^(?:X-Asked|User-Agent).*/gm)).toEqual(['X-Asked: /a']);
});

it('Caddy applies try_files, handle_errors, and request and response header changes', () => {
  const { get } = caddy(`
:80 {
  root * /usr/share/caddy
  try_files {path} /index.html
  file_server
}
:81 {
  reverse_proxy one:81
  handle_errors 5xx {
    respond "{err.status_code} {err.status_text} "
  }
}
:82 {
  request_header X-Way {scheme}
  reverse_proxy one:80 {
    header_up Host {upstream_hostport}
    header_down X-Back {http.request.method}
  }
}
`);
  expect(get('http://web/deep/link')).toContain('Caddy works!');
  expect([get('http://web/', '-X', 'PUT'), get('http://web:81/')]).toEqual(['405', '502 Bad Gateway 502']);
  expect(get('http://web:82/', '-i').match(/^(?:X-Back|X-Way|Host): \S+/gm)).toEqual([
    'X-Back: GET',
    'Host: one:80',
    'X-Way: http',
  ]);
});

it('Caddy ends a route at the first directive that responds', () => {
  const { get } = caddy(`
:80 {
  route {
    reverse_proxy /api/* one:80
    handle /old/* {
      respond "old "
    }
    root * /usr/share/caddy
    try_files {path} /index.html
    file_server
  }
}
:81 {
  @known host web
  route {
    respond /health "fine "
    reverse_proxy @known one:80
    error 403
  }
}
`);
  expect(get('http://web/api/a')).toContain('GET /api/a');
  expect(get('http://web/deep/link')).toContain('Caddy works!');
  expect(get('http://web:81/')).toContain('GET / ');
  expect([get('http://web/old/a'), get('http://web:81/health'), get('http://web:81/', '-H', 'Host: other')]).toEqual([
    'old 200',
    'fine 200',
    '403',
  ]);
});
