import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();

it('Caddy on a worker reads service labels from the manager that DOCKER_HOST points to', async () => {
  const { out } = await run(`{ docker network create -d overlay edge
    docker service create -q --name who --network edge -l caddy=http://who.test -l 'caddy.reverse_proxy={{upstreams 80}}' traefik/whoami
    docker service create -q --network edge -p 80:80 --constraint node.role==worker -e DOCKER_HOST=tcp://socket:2375 \\
      lucaslorentz/caddy-docker-proxy; } > /dev/null; curl -s -H 'Host: who.test' localhost | grep -c ^Hostname`);
  expect(out).toBe('1\n');
});

it('Caddy ignores changes to its Caddyfile until a reload or SIGUSR1', async () => {
  expect(
    await printed(`mkdir c; say() { printf ":80 {\\n respond $1\\n}\\n" > c/Caddyfile; curl -s localhost; }
    say 1; start -p 80:80 -v $PWD/c:/etc/caddy caddy:2; say 2
    docker exec -w /etc/caddy app caddy reload; say 3; docker kill -s USR1 app > /dev/null; say 4`),
  ).toBe('123');
});

it("Caddy rejects an unknown directive, but doesn't mistake a multi-line string for one", async () => {
  const caddy = (line: string, command = '') => `printf ':80 {\n ${line}\n}\n' > Caddyfile
    docker run -q -v $PWD/Caddyfile:/etc/caddy/Caddyfile caddy:2 ${command} 2>&1; echo $?`;
  const validate = 'caddy validate --config /etc/caddy/Caddyfile';
  const { out } = await run(
    [caddy('respnd a'), caddy('respnd a', validate), caddy('respond "a\nb c"', validate)].join('\n'),
  );
  const refusal = 'Error: adapting config using caddyfile: /etc/caddy/Caddyfile:2: unrecognized directive: respnd\n1\n';
  expect(out.replace(/^Unable.*\n/, '')).toBe(
    `${refusal}${refusal}# The simulation checks only the names of directives, and takes this file as valid\n0\n`,
  );
});

it("Caddy runs a route's directives in file order, and reads swarm configs with a caddy label", async () => {
  const { out } = await run(`docker network create -d overlay n >/dev/null
    printf 'http://a.test {\\nroute {\\nuri strip_prefix /a\\nrewrite * /b{path}\\nreverse_proxy w:80\\n}\\n}\\n' |
      docker config create -l caddy= c - >/dev/null
    docker service create -q --name w --network n traefik/whoami >/dev/null
    docker service create -q --network n -p 80:80 --constraint node.role==manager \\
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock lucaslorentz/caddy-docker-proxy >/dev/null
    curl -s -H Host:a.test 'localhost/a/x?q=1' | grep -E 'GET|Proto' | tr -d '\\r'`);
  expect(out).toBe('GET /b/x?q=1 HTTP/1.1\nX-Forwarded-Proto: http\n');
});

it('caddy-docker-proxy routes to services by their labels', async () => {
  const { out } = await run(`
    docker network create -d overlay web > /dev/null
    docker service create -q --name caddy --network web -p 80:80 -p 443:443 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock lucaslorentz/caddy-docker-proxy > /dev/null
    docker service create -q --name who --network web -l caddy=who.example.com -l 'caddy.reverse_proxy={{upstreams 80}}' -l 'caddy.handle_path=/old/*' -l 'caddy.handle_path.0_respond="gone" 410' traefik/whoami > /dev/null
    for url in http://localhost https://localhost https://localhost/old/x; do curl -sk -o page -w '%{http_code} ' -H 'Host: who.example.com' $url; grep -o 'Hostname\\|gone' page; done; rm page`);
  expect(out).toBe('308 200 Hostname\n410 gone\n');
});
