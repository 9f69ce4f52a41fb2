// The expected output comes from the real Traefik 2.11.2, 3.0.0 and 3.7.1.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();
const helpers = `docker network create -d overlay n > /dev/null; socket=/var/run/docker.sock
  proxy() { docker service create -qd --name proxy --network n -p 80:80 -p 443:443 -p 8080:8080 --constraint node.role==manager \\
    --mount type=bind,src=$socket,dst=$socket "$@" --api.insecure --entrypoints.web.address=:80 --entrypoints.safe.address=:443 > /dev/null; }
  app() { name=$1; shift; labels=(); for one; do labels+=(-l "traefik.http.$one"); done
    docker service create -qd --name $name --network n -l traefik.http.services.$name.loadbalancer.server.port=80 "\${labels[@]}" traefik/whoami > /dev/null; }
  codes() { for name; do curl -s -o /dev/null -w '%{http_code} ' -H "Host: $name" localhost; done; echo; }`;

it('Traefik 3 ignores invalid labels and logs why, and forwardAuth and errors call other services', async () => {
  const { out } = await run(`${helpers}; proxy traefik:v3.4 --providers.swarm --metrics.prometheus
    app good services.good.loadbalancer.sticky.cookie.samesite=lax; app typo routers.typo.entrypoint=web
    app case routers.case.entrypoints=Web; app old 'routers.old.rule=HostRegexp(\`{any:.+}\`)'
    app two services.more.loadbalancer.server.port=80 routers.two.priority=1
    app a routers.a.middlewares=m middlewares.m.addprefix.prefix=/a; app b middlewares.m.addprefix.prefix=/b
    app asks routers.asks.middlewares=f middlewares.f.forwardauth.address=http://good:81
    app sorry routers.sorry.middlewares=e,f middlewares.e.errors.{status=500-599,service=good,query=/{status\\}}
    sleep 20; codes good typo case old two a asks; curl -s -H 'Host: sorry' localhost | grep GET
    curl -sI -H 'Host: good' localhost | sed -n 's/^\\(Set-Cookie: _\\).*; \\(Same.*x\\).*/\\1 \\2/p'
    curl -s 'localhost:8080/api/http/routers?status=disabled' | jq -r '.[].name'
    curl -s localhost:8080/metrics | grep 'GET.*good@'; docker service logs --raw proxy 2> /dev/null | cut -d' ' -f2-7 | sort -u`);
  expect(out.split('\n')).toEqual([
    '200 404 404 404 404 404 500 ',
    'GET /500 HTTP/1.1',
    'Set-Cookie: _ SameSite=Lax',
    'a@swarm',
    'case@swarm',
    'traefik_service_requests_total{code="200",method="GET",protocol="http",service="good@swarm"} 1',
    "ERR EntryPoint doesn't exist entryPointName=Web routerName=case@swarm",
    'ERR Middleware defined multiple times with',
    'ERR No valid entryPoint for this',
    'ERR Router two cannot be linked',
    'ERR error="field not found, node: entrypoint"',
    'ERR error="middleware \\"m@swarm\\" does not exist"',
    'ERR error="service \\"proxy\\" error: port is',
    '',
  ]);
});

it('Traefik 2 serves a configured or default certificate, and copies routers for TLS entry points', async () => {
  const { out } = await run(`${helpers}
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout c.pem -out c.pem -subj /CN=a.localhost 2> /dev/null
    echo 'tls: {certificates: [{certFile: /c, keyFile: /c}]}' | docker config create f.yml - > /dev/null; docker config create c c.pem > /dev/null
    proxy -p 9000:9000 --config c --config f.yml traefik:v2.11 --providers.docker.swarmmode --providers.file.filename=/f.yml --entrypoints.safe.http.tls \\
      --entrypoints.more.address=:9000 --entrypoints.more.http.tls \\
      --entrypoints.web.http.redirections.entrypoint.to=safe --certificatesresolvers.le.acme.tlschallenge
    app a 'routers.a.rule=HostRegexp(\`{name}.localhost\`)'; sleep 20; codes a.localhost
    for url in https://{a,b}.localhost:9000; do curl -s -o /dev/null --cacert c.pem $url; echo $?; done
    curl -s -o /dev/null --resolve a.org:443:127.0.0.1 https://a.org; echo $?
    echo | openssl s_client -connect localhost:443 2> /dev/null | grep ^subject
    curl -s localhost:8080/api/http/routers | jq -r 'map(.name) | join(" ")'`);
  expect(out).toBe(
    '301 \n0\n60\n0\nsubject=CN = TRAEFIK DEFAULT CERT\n' +
      'a@docker api@internal dashboard@internal more-a@docker safe-a@docker web-to-safe@internal\n',
  );
});

it("openssl s_client shows Traefik's ACME certificate, or its default one if it has no providers", async () => {
  const { out } =
    await run(`${helpers}; proxy traefik:v3.4 --providers.swarm --certificatesresolvers.le.acme.tlschallenge
    app a 'routers.a.rule=Host(\`a.org\`)' routers.a.tls.certresolver=le
    docker service create -qd -p 8443:443 traefik:v3.4 --entrypoints.s.address=:443 > /dev/null; sleep 20
    show() { echo | openssl s_client -connect "$@" 2> /dev/null | grep -e ^issuer -e 'return code'; }
    show localhost:443 -servername a.org; show localhost:443 -servername b.org; show localhost:8443
    curl -so /dev/null --resolve a.org:443:127.0.0.1 https://a.org; echo $?`);
  expect(out).toBe(
    "issuer=C = US, O = Let's Encrypt, CN = R12\nVerify return code: 0 (ok)\n" +
      'issuer=CN = TRAEFIK DEFAULT CERT\nVerify return code: 18 (self-signed certificate)\n0\n',
  );
});
