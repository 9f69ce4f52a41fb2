import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();

it('Redis checks the passwords of its ACL users, for redis-cli and for raw protocol clients', async () => {
  expect(
    await printed(`printf 'user default off\\nuser app on >pw ~* &* +@all\\n' > acl
    start -p 6379:6379 -v $PWD/acl:/acl redis:7 --aclfile /acl
    for login in '' '-a pw' '--user app --pass bad' '--user app --pass pw'; do docker exec app redis-cli $login acl whoami 2> /dev/null | head -1; done
    (printf 'LLEN q\\r\\nAUTH app pw\\r\\n*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nn\\r\\nGET n\\r\\n'; sleep 1) | nc -q1 127.0.0.1 6379`),
  ).toBe(
    `${'NOAUTH Authentication required.\n'.repeat(3)}app\n-NOAUTH Authentication required.\r\n+OK\r\n:1\r\n$1\r\n1\r\n`,
  );
});

it("Alpine's Redis package logs its start, saves in its working directory, and uses protected mode", async () => {
  expect(
    await printed(`printf 'FROM alpine\\nRUN apk add redis\\nCMD ["redis-server"]\\n' | docker build -q -t own - > /dev/null
    start -p 6379:6379 own; docker logs app | grep -o 'Ready to accept'
    docker exec app sh -c 'redis-cli save; ls /dump.rdb'
    ask() { echo PING | nc localhost 6379 | cut -c1-5; }
    ask; docker exec app redis-cli config set protected-mode no; ask`),
  ).toBe('Ready to accept\nOK\n/dump.rdb\n-DENI\nOK\n+PONG\n');
});

it('Redis stores its keys on its volume, so a new container has them', async () => {
  const { out } = await run(`
    docker run -d --name aa -v data:/data redis:7 > /dev/null 2>&1
    docker exec aa redis-cli incr hits; docker exec aa redis-cli incr hits; docker exec aa redis-cli get none
    docker stop aa > /dev/null; docker run -d --name bb -v data:/data redis:7 > /dev/null
    docker exec bb redis-cli get hits; docker exec bb redis-cli lpush hits x`);
  expect(out).toBe('1\n2\n\n2\nWRONGTYPE Operation against a key holding the wrong kind of value\n\n');
});
