import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { cwd, run, printed } = emptyFolder();
const code = "curl -so /dev/null -m 2 -w '%{http_code}\\n'";
const begin = `docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }
  q() { docker exec -e PGPASSWORD=x $1 psql -U postgres -Atq -c "$2" 2>&1; }`;

it("Apache keeps serving after httpd -t and a graceful restart, and doesn't respond while paused", async () => {
  const { out } = await run(`
    docker service create -q --name web --constraint node.role==manager -p 80:80 httpd > /dev/null; c=$(docker ps -q)
    docker exec $c httpd -t 2>&1 | tail -n 1; docker exec $c apachectl graceful; curl -s localhost | grep -c 'It works'
    docker exec $c chmod 600 htdocs/index.html; ${code} localhost
    docker events --since 1m --until 0s -f event=start -f image=httpd | wc -l; docker pause $c > /dev/null; curl -s -m 2 localhost; echo $?`);
  expect(out).toBe('Syntax OK\n1\n403\n1\n28\n');
});

it("Apache's Server header has its image's version, and docker history shows no IDs for BuildKit steps", async () => {
  expect(
    await printed(`start -p 80:80 httpd:2.4.46; curl -sI localhost | grep Server
    printf 'FROM alpine\\nENV a=1\\nENV b=2\\n' | docker build -q -t own - > /dev/null; docker history -q own | grep -vc missing`),
  ).toBe('Server: Apache/2.4.46 (Unix)\r\n1\n');
});

it('httpd reads included files, and its balancer alternates between members by load factor', async () => {
  fs.writeFileSync(
    `${cwd}/lb.conf`,
    '<Proxy "balancer://b">\nBalancerMember http://aa:80 loadfactor=2\nBalancerMember http://bb\n</Proxy>\nProxyPass "/" "balancer://b/"\n',
  );
  const { out } = await run(`${begin}; for n in aa bb; do d $n -h $n traefik/whoami; done
    d lb -p 80:80 -v $PWD/lb.conf:/usr/local/apache2/conf/lb.conf httpd sh -c 'sed -i -E "/ (proxy(_http|_balancer)?|slotmem_shm|lbmethod_byrequests)_module/s/#//" conf/httpd.conf
      echo Include conf/l*.conf >> conf/httpd.conf; exec httpd-foreground'
    sleep 3; for n in 1 2 3; do curl -s localhost | head -1; done`);
  expect(out).toBe('Hostname: aa\nHostname: bb\nHostname: aa\n');
});
