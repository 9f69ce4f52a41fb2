// Tests programs that subscribe to Redis channels.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

const python = `import redis, time
r = redis.Redis("redis")
def slow(message):
    time.sleep(0.2)
    print("handler", message["pattern"], message["data"])
q = r.pubsub()
q.psubscribe(**{"n*": slow})
thread = q.run_in_thread(sleep_time=0.01)
p = r.pubsub()
p.subscribe("news")
print(p.get_message(), p.get_message(timeout=0.5))
for m in p.listen():
    print(m["type"], m["data"])
    if m["data"] == b"two":
        p.unsubscribe()
time.sleep(1)
thread.stop()
`;

const node = `const Redis = require('ioredis');
const old = new Redis(6379, 'redis');
old.psubscribe('n*', (error, count) => console.log(error, count));
old.on('pmessage', (...words) => console.log(...words));
const client = require('redis').createClient({ url: 'redis://redis' }).duplicate();
client.connect().then(() => client.subscribe('news', (text, channel) => {
  console.log(text, channel);
  if (text === 'two') client.quit();
}));
`;

it('Python and Node subscribers receive Redis messages, and Node resubscribes after a server restart', async () => {
  fs.writeFileSync(`${cwd}/s.py`, python);
  fs.writeFileSync(`${cwd}/s.js`, node);
  const { out } = await run(`d() { docker run -dq --network n -v $PWD:/a --name "$@" > /dev/null; }
    say() { docker exec redis redis-cli publish news $1; sleep 3; }
    docker network create n > /dev/null; d redis redis; sleep 2; d py python:3.12 python -u /a/s.py; d js node:22 node /a/s.js
    sleep 3; say one; say two; docker restart redis > /dev/null; sleep 3; say three
    docker wait py; docker logs py 2>&1; docker logs js 2>&1; docker kill js > /dev/null; say four`);
  expect(out).toBe(`4\n4\n1\n0
{'type': 'subscribe', 'pattern': None, 'channel': b'news', 'data': 1} None
message b'one'\nhandler b'n*' b'one'\nmessage b'two'\nunsubscribe 0\nhandler b'n*' b'two'
null 1\nn* news one\none news\nn* news two\ntwo news\nn* news three\n0\n`);
});
