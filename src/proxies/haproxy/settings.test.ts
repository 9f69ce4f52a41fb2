import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const colours = `{ docker network create -d overlay n
  for c in blue green; do docker service create -q --name $c --network n hashicorp/http-echo -text=$c; done; } > /dev/null`;

it("HAProxy 1 adds a response header with rspadd, depending on the server's ID", async () => {
  expect(
    await printed(`${colours}
    printf '%s\\n' 'listen web' 'mode http' 'bind *:80' 'rspadd X-Server:\\ two if { srv_id 2 }' 'server a blue:5678' 'server b green:5678' > h.cfg
    docker service create -q --network n -p 80:80 --mount type=bind,src=$PWD/h.cfg,dst=/usr/local/etc/haproxy/haproxy.cfg haproxy:1.7 > /dev/null
    for i in 1 2; do curl -s -i localhost | grep -E '^(X-Server|blue|green)'; done`),
  ).toBe('blue\nX-Server: two\r\ngreen\n');
});

it('HAProxy inherits init-addr from an earlier default-server line', async () => {
  const check = (line: string) =>
    `printf 'defaults\n ${line}\nlisten p\n bind *:1\n default-server inter 3s\n server a db:1\n' > h.cfg
    docker run -v $PWD/h.cfg:/h.cfg haproxy:2.9 haproxy -c -f /h.cfg >/dev/null; echo $?`;
  expect((await run(`${check('default-server init-addr libc,none')}; ${check('mode tcp')}`)).out).toBe('0\n1\n');
});
