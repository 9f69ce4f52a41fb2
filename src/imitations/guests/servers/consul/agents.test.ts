import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();

it('Consul agents list the agents that join them, and share their keys', async () => {
  const { out } = await run(`docker network create n >/dev/null
    agent() { docker run -dq --network n --name $1 -h $1 consul:1.15 agent -client 0.0.0.0 "\${@:2}" >/dev/null; }
    agent bb -server -retry-join aa; agent cc -retry-join aa; agent aa -server -bootstrap-expect 2; sleep 20
    docker exec aa consul catalog nodes | cut -d' ' -f1 | xargs; docker exec cc consul kv put k v >/dev/null
    docker exec cc consul operator raft list-peers | wc -l; docker rm -f cc >/dev/null; docker exec bb consul kv get k
    agent dd; sleep 5; docker exec dd consul join bb; docker exec dd consul kv get k; docker exec aa consul members | wc -l`);
  expect(out).toBe('Node aa bb cc\n3\nv\nSuccessfully joined cluster by contacting 1 nodes.\nv\n4\n');
});

it('a restarted Consul agent gets the changes that were made while it was down', async () => {
  const { out } = await run(`docker network create n >/dev/null; c() { docker exec $1 consul "\${@:2}"; }
    for at in aa bb cc; do docker run -dq --network n --name $at -h $at consul:1.15 agent -server -client 0.0.0.0 \\
      -bootstrap-expect 3 $([ $at = aa ] || echo -retry-join aa); done >/dev/null; sleep 20
    { c aa kv put old 1; docker stop aa; c bb kv put new 2; c cc kv delete old; } >/dev/null
    c bb operator raft list-peers | grep -c leader; docker start aa >/dev/null; sleep 5; c aa kv get -recurse`);
  expect(out).toBe('1\nnew:2\n');
});

it('Consul reads keys that an earlier Swarmscope release stored on its volume', async () => {
  const { out } =
    await run(`mkdir kv; echo -n '[["k",{"value":"v","flags":0,"createIndex":2,"modifyIndex":2}]]' > kv/kv.json
    docker run -dq --name aa -v $PWD/kv:/consul/data consul:1.15 agent -server >/dev/null; sleep 5; docker exec aa consul kv get k`);
  expect(out).toBe('v\n');
});
