// Tests that a backup of a stopped manager's swarm folder restores the swarm's objects.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

const saved = `
  docker network create -d overlay inner > /dev/null; echo first | docker secret create word - > /dev/null
  docker node update --label-add own=yes swarm-1 > /dev/null
  docker service create -q --name web -p 80:80 --network inner --secret word --constraint node.labels.own==yes nginx > /dev/null
  docker service create -q --name same alpine sleep 1d > /dev/null; same=$(docker service ls -qf name=same)
  systemctl -q stop docker; tar czf /opt/swarm.tgz -C /var/lib/docker swarm; systemctl start docker; sleep 20`;
const putBack =
  'systemctl -q stop docker; rm -r /var/lib/docker/swarm; tar xzf /opt/swarm.tgz -C /var/lib/docker; systemctl start docker';
const look = `sleep 30; docker service ls --format "{{.Name}} {{.Replicas}}"; docker network ls -f driver=overlay --format {{.Name}}
  docker secret ls --format {{.Name}}; docker exec $(docker ps -qf name=web) cat /run/secrets/word; curl -s localhost | grep -c "<title>"`;
const asSaved = 'same 1/1\nweb 1/1\ningress\ninner\nword\nfirst\n1\n';

it('restoring a swarm backup on the same machine undoes later changes', async () => {
  const { out, err } = await run(
    `${saved}
    docker service rm web > /dev/null; docker secret rm word > /dev/null; echo second | docker secret create word - > /dev/null
    docker node update --label-rm own swarm-1 > /dev/null; docker network create -d overlay later > /dev/null
    docker service create -q --name new -p 80:80 --network later --secret word nginx > /dev/null
    ${putBack}; ${look}; [ $same = $(docker service ls -qf name=same) ] && echo kept`,
    '--nodes=3',
  );
  expect(out).toBe(`${asSaved}kept\n`);
  expect(err).not.toContain('backup');
});

it('a restored swarm backup brings back removed or changed objects with their IDs, and jobs complete', async () => {
  const { out } = await run(
    `docker service create -q --name job --mode replicated-job alpine true > /dev/null; ${saved}
    ids() { docker service ls -q; docker secret ls -q; docker network ls -qf name=inner; }; before=$(ids)
    { docker service rm web; docker service update -q --env-add A=1 job; sleep 9; docker secret rm word; docker network rm inner; } > /dev/null
    ${putBack}; sleep 30; [ "$before" = "$(ids)" ] && docker service ls --format {{.Replicas}}`,
    '--nodes=3',
  );
  expect(out).toBe('0/1 (1/1 completed)\n1/1\n1/1\n');
});

it('a swarm backup restored on another machine forms a new swarm, in which the old nodes are down', async () => {
  const { out } = await run(
    `${saved}; scp -q /opt/swarm.tgz swarm-3:/opt
    ssh swarm-3 'docker swarm leave > /dev/null; ${putBack}; docker swarm init --force-new-cluster > /dev/null; ${look}
      docker node ls --format "{{.Hostname}} {{.Status}}" | sort'`,
    '--nodes=3',
  );
  expect(out).toBe(`${asSaved}swarm-2 Down\nswarm-3 Down\nswarm-3 Ready\n`);
});

it('with several managers, a restored swarm backup takes effect only after --force-new-cluster', async () => {
  const { out } = await run(
    `${saved}; docker service rm web > /dev/null; systemctl restart docker; sleep 20; docker service ls -q | wc -l
    ${putBack}; sleep 20; docker service ls -q | wc -l; docker swarm init --force-new-cluster > /dev/null; docker service ls -q | wc -l`,
    '--nodes=3',
    '--managers=3',
  );
  expect(out).toBe('1\n1\n2\n');
});

it('--force-new-cluster keeps later changes if the manager was only restarted and not restored', async () => {
  const script = `${saved}; docker service rm web > /dev/null; docker swarm init --force-new-cluster > /dev/null; docker service ls -q | wc -l`;
  expect((await run(script, '--nodes=3', '--managers=3')).out).toBe('1\n');
});

it('a swarm of three managers ignores a backup that is restored on each manager in turn', async () => {
  const { out } = await run(
    `${saved}; docker service rm web > /dev/null
    for node in swarm-2 swarm-3; do scp -q /opt/swarm.tgz $node:/opt; ssh $node '${putBack}'; sleep 20; done
    ${putBack}; sleep 30; docker service ls -q | wc -l`,
    '--nodes=3',
    '--managers=3',
  );
  expect(out).toBe('1\n');
});

it('a backup with a modified Raft log restores nothing, and the shell warns about an empty log', async () => {
  const { out, err } = await run(
    `${saved}; docker service rm web > /dev/null; cp -r /var/lib/docker/swarm /opt/running; : > /opt/running/raft/wal*/*
    ${putBack.replace('systemctl start', 'sed -i 1s/^/x/ /var/lib/docker/swarm/raft/wal*/*; systemctl start')}; docker service ls -q | wc -l
    docker swarm leave -f > /dev/null; cp -r /opt/running/* /var/lib/docker/swarm; docker swarm init --force-new-cluster > /dev/null`,
    '--nodes=3',
  );
  expect(out).toBe('1\n');
  expect(err).toContain('This backup has no services');
});
