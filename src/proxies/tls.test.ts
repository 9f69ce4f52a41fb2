import { expect, it } from 'vitest';
import { scriptFolder } from '../program/sh/testing/run';

const { run } = scriptFolder();
const helpers = `d() { docker run -dq "$@" > /dev/null; }; s() { docker service create -qd "$@" > /dev/null; }
  c() { curl -sk -o /dev/null -w '%{http_code}/%{http_version}/%{exitcode} ' "$@"; }
  heads() { pattern=$1; shift; curl -sk -D- -o /dev/null "$@" | tr -d '\\r' | grep -iE "$pattern"; }`;

it('nginx chooses HTTP/2 and rejects TLS handshakes by the host name in the URL', async () => {
  const { out } = await run(`${helpers}
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout c.pem -out c.pem -subj /CN=a 2> /dev/null
    echo 'ssl_certificate /c.pem; ssl_certificate_key /c.pem; server { listen 443 ssl; ssl_reject_handshake on; }
      server { listen 443 ssl; server_name a.localhost; http2 on; return 200 $server_protocol; }
      server { listen 443 ssl; server_name b.localhost; return 302 https://a.localhost; }
      server { listen 444 ssl http2; return 444; }' > n.conf
    d -p 443-444:443-444 -v $PWD/c.pem:/c.pem -v $PWD/n.conf:/etc/nginx/conf.d/default.conf nginx; sleep 1
    heads '^HTTP|length|connection' https://a.localhost; curl -sk https://a.localhost; echo
    c --http1.1 https://a.localhost; c https://b.localhost; c -L https://b.localhost; c https://localhost:444
    c https://c.localhost; c -H 'Host: a.localhost' https://127.0.0.1; c --resolve '*:443:127.0.0.1' https://x.test`);
  expect(out).toBe(
    'HTTP/2 200 \ncontent-length: 8\nHTTP/2.0\n200/1.1/0 302/1.1/0 200/2/0 000/0/92 000/0/35 000/0/35 000/0/35 ',
  );
});

it('Caddy has certificates only for its own sites, removes headers, and resolves dynamic upstreams', async () => {
  const { out } = await run(`${helpers}; docker network create n > /dev/null; d --network n --name api traefik/whoami
    printf 'a.localhost {\\nheader -Server\\nrespond /h ok\\nreverse_proxy {\\ndynamic a api 80\\n}\\n}\\n' > Caddyfile
    { printf '{\\ndefault_sni a.localhost\\n}\\n'; cat Caddyfile; } > Other
    d --network n -p 443:443 -v $PWD/Caddyfile:/etc/caddy/Caddyfile caddy
    d --network n -p 8443:443 -v $PWD/Other:/etc/caddy/Caddyfile caddy; sleep 2
    c https://a.localhost; c https://b.localhost; c http://a.localhost:443; c https://127.0.0.1:8443
    heads '^HTTP|server' https://a.localhost/h; wget -q --no-check-certificate https://b.localhost; echo $?
    curl -s https://a.localhost; echo $?`);
  expect(out).toBe('200/2/0 000/0/35 400/1.1/0 200/2/0 HTTP/2 200 \n4\n60\n');
});

it('Traefik applies constraints, default entry points, file templates and CORS headers', async () => {
  const { out } = await run(`${helpers}; docker network create -d overlay n > /dev/null; socket=/var/run/docker.sock
    echo 'http:
      routers:
        f: {rule: "Host(\`{{ env "NAME" | default "x" }}\`)", service: a@swarm, tls: {}, middlewares: [cors, auth]}
      middlewares:
        auth: {basicAuth: {users: ["u:{SHA}UWuXg/ylF+7L0dBk2i0WUxCxl1k="], removeHeader: true}}
        cors: {headers: {accessControlAllowOriginList: [o], accessControlAllowMethods: [GET, PUT], addVaryHeader: true, permissionsPolicy: p}}' |
      docker config create f - > /dev/null
    s --network n -p 80:80 -p 443:443 -p 8080:8080 -e NAME=f.localhost --config src=f,target=/f.yml --constraint node.role==manager \\
      --mount type=bind,src=$socket,dst=$socket traefik:v3.4 --api.insecure --providers.file.filename=/f.yml \\
      '--providers.swarm.constraints=Label(\`e\`, \`1\`) && !LabelRegex(\`x\`, \`.\`)' \\
      --entrypoints.web.address=:80 --entrypoints.safe.address=:443 --entrypoints.safe.asDefault
    app() { s --name $1 --network n -l e=$2 -l traefik.$3.services.$1.loadbalancer.server.port=80 traefik/whoami; }
    app a 1 http; app b 2 http; app t 1 tcp; sleep 20
    curl -s localhost:8080/api/http/routers | jq -r '.[] | select(.provider != "internal") | .name + " " + .entryPoints[]'
    c https://f.localhost; c http://f.localhost:443; curl -sku u:p https://f.localhost | grep -cE 'Hostname|Authorization'
    heads '^HTTP|^access|vary|policy' -H 'Origin: o' -u u:p https://f.localhost
    heads '^HTTP|^access|vary|policy' -H 'Origin: z' -X OPTIONS -H 'Access-Control-Request-Method: PUT' https://f.localhost`);
  expect(out).toBe(
    'a@swarm safe\nf@file safe\n401/2/0 404/1.1/0 1\n' +
      'HTTP/2 200 \naccess-control-allow-origin: o\npermissions-policy: p\nvary: Origin\n' +
      'HTTP/2 200 \naccess-control-allow-methods: GET,PUT\naccess-control-max-age: 0\n',
  );
});
