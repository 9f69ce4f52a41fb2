import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it('nodes can advertise IPv6 addresses, bare or in brackets with a port', async () => {
  const { out } = await run(
    `for a in '[fd00::1]' :: '[fd00::1]:2400'; do docker swarm init --advertise-addr "$a" 2>&1 | grep -o -e 'non-zero' -e '.fd00.*'; done
    docker swarm leave -f > /dev/null; docker swarm init --advertise-addr FD00:0::1 --listen-addr '[::]:2500' > /dev/null
    ssh w1 docker swarm join --token $(docker swarm join-token -q worker) --advertise-addr fd00::2 '[fd00::1]:2500'
    docker node promote w1 > /dev/null; sleep 10; docker node inspect -f '{{.Status.Addr}} {{.ManagerStatus.Addr}}' self w1`,
    '--no-init',
  );
  expect(out).toBe(`non-zero
non-zero
[fd00::1]:2400
This node joined a swarm as a worker.
fd00::1 [fd00::1]:2500
fd00::2 [fd00::2]:2377
`);
});
