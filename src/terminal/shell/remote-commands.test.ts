// Tests `docker` in containers that mount the engine's socket. A shell runs it, but a replay needs no shell.
import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import { hostPrograms } from '../../imitations/machine-tools/shell-programs';
import { engineAt } from './engines';
import { runScript, testMachine } from './testing/testbed';

const config = { nodes: 2, managers: 1, profile: '28' } as const;

/** Runs a script against a new swarm. `after` then inspects a cluster replayed from the journal, without a shell. */
async function replayed(script: string, after: (client: EngineClient) => Promise<void>) {
  const simulation = await openSimulation({ config, speed: 1_000 });
  const machine = (name: string) => new EngineClient(simulation.transportFor(name));
  const engines = { here: machine('swarm-1'), machine, real: () => Promise.reject(new Error('none')), way: () => '' };
  const outcome = await runScript(
    testMachine({ programs: hostPrograms, clock: simulation.clock, engine: (address) => engineAt(engines, address) }),
    script,
  );
  const journal = (await engines.here.lab.journal()).trim().split('\n');
  await simulation.close();
  const again = await openSimulation({ config, paused: true, journal });
  await after(again.client);
  await again.close();
  return outcome;
}

it('the output of docker inside a container survives a replay of the journal', async () => {
  const { out, code } = await replayed(
    `docker run --name cli -v /var/run/docker.sock:/var/run/docker.sock docker:cli sh -c '
      echo word | docker secret create s - > /dev/null; docker secret ls --format {{.Name}}
      echo "services: {web: {image: nginx}}" > a.yml; docker stack deploy --detach=true -c a.yml shop > b; tail -1 b
      docker node ls -q | head -1 | wc -l; docker nope 2> /dev/null; exit $?'`,
    async ({ containers }) => {
      expect((await containers.inspect('cli')).State).toMatchObject({ Status: 'exited', ExitCode: 1 });
      let logs = '';
      for await (const bytes of containers.logs('cli')) logs += new TextDecoder().decode(bytes);
      expect(logs).toContain('Creating service shop_web');
    },
  );
  expect({ out, code }).toEqual({ out: 's\nCreating service shop_web\n1\n', code: 1 });
});

it('Docker-in-Docker engines form their own swarm, and stop when their containers stop', async () => {
  const { out } = await replayed(
    `for n in one two; do docker run -d --privileged --name $n -h $n docker:dind > /dev/null 2>&1; done
    ip=$(docker inspect -f '{{.NetworkSettings.IPAddress}}' one)
    docker exec one docker swarm init --advertise-addr $ip > /dev/null
    docker exec one docker -H tcp://$(docker inspect -f "{{.NetworkSettings.IPAddress}}" two):2375 swarm join --token $(docker exec one docker swarm join-token -q worker) $ip:2377
    docker exec one docker service create -d --name web --mode global -p 80:80 nginx > /dev/null; sleep 20
    docker exec one docker service ls --format '{{.Name}} {{.Replicas}}'; docker exec two wget -qO- 127.0.0.1 | grep -c title
    docker stop two > /dev/null; sleep 30; docker exec one docker node ls --format '{{.Hostname}} {{.Status}}'
    docker start two > /dev/null; sleep 20; docker exec one docker node ls --format '{{.Status}}'; docker rm -f one > /dev/null`,
    async ({ lab }) =>
      expect((await lab.nodes()).map(({ Hostname }) => Hostname)).toEqual(['swarm-1', 'swarm-2', 'two']),
  );
  expect(out).toBe('This node joined a swarm as a worker.\nweb 2/2\n1\none Ready\ntwo Down\nReady\nReady\n');
});
