import { expect, it } from 'vitest';
import { scriptFolder } from '../program/sh/testing/run';

const { run } = scriptFolder();

it("header names keep the server's letter case, unless HAProxy 2+ or Caddy normalizes them", async () => {
  const { out } =
    await run(`docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
    names() { curl -si "$@" | grep -iE '^(x-|etag|content-type)' | cut -d : -f 1 | xargs; }
    d node node node -e "require('http').createServer((_, r) => r.writeHead(200, { 'x-ID': 1, 'content-type': 'a/b' }).end()).listen(80)"
    echo 'server { add_header X-API-ID 2; location /node { proxy_pass http://node; } root /usr/share/nginx/html;
      location /away { add_header location /; return 302; } }' > site.conf
    d web -p 80:80 -v $PWD/site.conf:/etc/nginx/conf.d/default.conf nginx
    printf 'defaults\\n mode http\\nlisten all\\n bind :80\\n server web web:80\\n' > haproxy.cfg
    d new -p 81:80 -v $PWD:/usr/local/etc/haproxy haproxy; d old -p 82:80 -v $PWD:/usr/local/etc/haproxy haproxy:1.8
    printf ':80\\nreverse_proxy web:80\\n' > Caddyfile; d caddy -p 83:80 -v $PWD/Caddyfile:/etc/caddy/Caddyfile caddy
    sleep 3; names localhost/node; for port in 80 81 82 83; do names localhost:$port; done
    curl -sLo /dev/null -w '%{http_code} %{content_type}' localhost:81/away
    docker run -q --rm --network n httpd ab http://new/ | grep -o ' nginx'`);
  expect(out).toBe(`Content-Type x-ID X-API-ID
Content-Type ETag X-API-ID
content-type etag x-api-id
Content-Type ETag X-API-ID
Content-Type Etag X-Api-Id
200 text/html nginx
`);
});
