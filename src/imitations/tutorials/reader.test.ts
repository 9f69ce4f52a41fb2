// Tests what tutorials leave to their readers: a terminal, values for placeholders, and which machine a name refers to.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

function runPage(text: string) {
  fs.writeFileSync(path.join(cwd, 'page.sh'), text);
  return runShell(cwd, ['page.sh']);
}

it('docker run -it gets a terminal in a tutorial, even after ssh, but not in a script with #!', async () => {
  const page = 'docker run -q --rm -it alpine echo here\nssh swarm-2\ndocker run -q -i -t alpine echo there\nexit';
  expect((await runPage(page)).out).toBe('here\r\nthere\r\n');
  expect((await runPage('#!/bin/bash\ndocker run -it alpine true')).err).toContain('the input device is not a TTY');
});

it("a tutorial's placeholders are replaced with this swarm's addresses, tokens and names", async () => {
  const { out, err } = await runPage(`docker swarm init --advertise-addr <MANAGER-IP> > /dev/null
ssh <user>@<Worker 1 IP>
docker swarm join --token <token> <manager ip>:2377
exit
docker swarm join --token <MANAGER_TOKEN> <MANAGER-IP>:2377
docker node update --availability drain <node-id> > /dev/null
docker node ls --format '{{.Hostname}} {{.Availability}}' | grep Drain
docker service create -q --name shop --mode global -p 80:80 nginx > /dev/null
curl -s http://<node-ip>/ | grep -o '<title>'
docker service inspect -f '{{.Spec.Name}}' <service name>
docker exec <container-id> echo "<inside>"
cat <<EOF
docker ps <kept>
EOF`);
  expect(out).toBe(
    'This node joined a swarm as a worker.\nThis node joined a swarm as a manager.\nworker-1 Drain\n<title>\nshop\n<inside>\ndocker ps <kept>\n',
  );
  expect(err).toContain('# <MANAGER-IP> is a placeholder of the page: here it is 192.168.99.101\n');
});

it("a tutorial continues after a placeholder that can't be resolved", async () => {
  const { out, err } = await runPage('docker service ps <name>\ndocker pull <image>\nkill <pid>\necho end');
  expect(err).toContain('# <name> is a placeholder of the page: write the name of a service there\n');
  expect(err).toContain('invalid reference format');
  expect(out).toMatch(/end\n$/);
});

it('swarm leave on the manager runs on every worker that the next docker node rm names', async () => {
  const { out } = await runPage('docker swarm leave\ndocker node rm swarm-2 swarm-3');
  expect(out).toBe('Node left the swarm.\nNode left the swarm.\nswarm-2\nswarm-3\n');
});

it('an unknown hostname in a curl request becomes the name of a node in the swarm', async () => {
  const { out } = await runPage(`docker swarm init > /dev/null
docker service create -q -p 80:80 nginx > /dev/null
curl -so /dev/null -w '%{http_code}\\n' node1
docker node ls --format '{{.Hostname}}'`);
  expect(out).toBe('200\nnode1\n');
});

it('a hostname with a domain refers to the machine with that short name', async () => {
  const { out } = await run(`ssh worker1 true; docker node promote worker1.shop.example
    docker service create -q -p 80:80 nginx > /dev/null; curl -so /dev/null -w '%{http_code} ' worker1.other.test
    docker node ls -q | wc -l`);
  expect(out).toBe('Node worker1.shop.example promoted to a manager in the swarm.\n200 3\n');
});

it('curl gets a refused connection when the engine is stopped', async () => {
  const { out } = await run('systemctl stop docker; curl -s localhost; echo $?; curl -s 10.9.8.7; echo $?');
  expect(out).toBe('7\n7\n');
});

it("database clients on a machine reach published ports, but not the databases' socket files", async () => {
  const { out, err } = await runPage(`docker service create -d -p 3306:3306 -e MYSQL_ROOT_PASSWORD=pw mysql > /dev/null
docker service create -d -p 5432:5432 -e POSTGRES_PASSWORD=pw postgres > /dev/null
docker service create -d -p 27017:27017 mongo > /dev/null
mysql -h swarm-2 -uroot -ppw -Ne 'select 1'
PGPASSWORD=pw psql -h localhost -U postgres -Atc 'select 2'
mongosh --quiet --eval 'db.orders.countDocuments()'
mysql -uroot -ppw -e 'select 3'
pg_isready
mysql -h 127.0.0.1 -u root -p
pw
select 4 as four;
exit
echo end`);
  expect(out).toMatch(/^1\n2\n0\n.*no response\n[\s\S]*> select 4 as four;\n[\s\S]*\| +4 \|[\s\S]*Bye\nend\n$/);
  expect(out).not.toContain('pw');
  expect(err).toContain("Can't connect to local MySQL server through socket");
});

it('placeholders are replaced in any language and inside ssh commands, but redirections are not', async () => {
  fs.writeFileSync(path.join(cwd, 'note.txt'), 'kept\n');
  const { out } = await runPage(`ssh manager1 "docker swarm init --advertise-addr <адрес узла>" > /dev/null
ssh worker1 'docker swarm join --token <토큰> <manager ip>:2377'
ssh worker2 docker swarm join --token <jeton-d-accès> <IP>:2377
docker run -q -i alpine cat <note.txt 2>&1
docker run -q -i alpine cat <note.txt 2> /dev/null`);
  expect(out).toBe(`${'This node joined a swarm as a worker.\n'.repeat(2)}kept\nkept\n`);
});

it("HTML tags in quoted text aren't treated as placeholders", async () => {
  const { out } = await runPage(`echo "<html>
<b> two"
echo "got $(echo '<p>' | grep "<p>")" '<i>' # it's <fine>
cat > note.html <<< "<u>"; cat note.html`);
  expect(out).toBe('<html>\n<b> two\ngot <p> <i>\n<u>\n');
});

it('docker context rm removes a context that has no certificates', async () => {
  const { out } = await run(`export DOCKER_CONFIG=$PWD/settings
    docker context create far --docker host=ssh://swarm-2; docker context rm far && docker context rm -f gone`);
  expect(out).toBe('far\nfar\ngone\n');
});

it("Python's os module exposes sys as os.sys", async () => {
  expect((await run('python3 -c "import os, sys; print(os.sys.argv == sys.argv)"')).out).toBe('True\n');
});

it('a three-character ID maps to a container once the tutorial has listed containers, even on a worker', async () => {
  const { out, err } = await runPage(`docker service create -q --name old --mode global -e WHO=old nginx > /dev/null
docker service create -q --name new --constraint node.role==manager -e WHO=new nginx > /dev/null
ssh swarm-2
docker ps > /dev/null
docker exec fed printenv WHO
docker exec db1 true
exit
docker service rm $(docker service ls -qf name=old) > /dev/null
docker service inspect -f '{{.Spec.Name}}' kqw7rtzuplmx`);
  expect(out).toBe('new\nnew\n');
  expect(err).toContain('No such container: db1');
});

it("the author's container ID maps to the service that the tutorial's docker ps output shows", async () => {
  const { out } = await runPage(`$ docker service create -q --name store -e WHO=store nginx > /dev/null
$ docker service create -q --name front -e WHO=front nginx > /dev/null
$ docker ps > /dev/null
4c1d09aa72fe   nginx:latest   Up 2 minutes   80/tcp   store.1.x2kq0v7d1m3n5b8c9z4l6j0ha
$ docker exec 4c1d printenv WHO`);
  expect(out).toBe('store\n');
});

it('placeholders are replaced for an address without brackets and for the account in an image name', async () => {
  const { out } = await runPage(`docker swarm init --advertise-addr=MANAGER_IP | grep -o '192.*'
docker pull -q nginx > /dev/null
docker tag nginx <Hub User>/shop:<tag>
docker push -q <Hub User>/shop:<tag>
docker service create -q -p 80:80 <Hub User>/shop:<tag> > /dev/null
curl -s -o ip http://your_server_ip:80/; grep -c '<title>' ip`);
  expect(out).toBe('192.168.99.101:2377\ndocker.io/hub-user/shop:tag\n1\n');
});

it("the shell types MySQL's password if the tutorial omits it, and waits for the database's files", async () => {
  const { out } = await runPage(`echo hidden | docker secret create pw - > /dev/null
mkdir /srv/db
docker service create -d --name db --constraint node.role==manager --mount type=bind,src=/srv/db,dst=/var/lib/mysql \\
  --secret pw -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/pw -e MYSQL_USER=ann -e MYSQL_PASSWORD=hers -e MYSQL_DATABASE=shop mysql > /dev/null
docker ps > /dev/null; ls -d /srv/db/shop
docker exec -it $(docker ps -q) mysql -u root -p
select 41 + 1;
exit
docker exec -it $(docker ps -q) bash
mysql -uann -p
select 42 + 1;
exit
exit
docker exec -it $(docker ps -q) mysql -p
wrong
exit`);
  expect(out).toMatch(/^\/srv\/db\/shop\n[\s\S]* 42 \|[\s\S]* 43 \|[\s\S]*Access denied/);
});

it("a tutorial's comment isn't written to an edited JSON file, nor its exportfs command to /etc/exports", async () => {
  const { out } = await runPage(`vi /etc/docker/daemon.json
# a new file
{ "debug": true }
nano /etc/exports
/srv *(rw)
exportfs -a
grep -c exportfs /etc/exports
cat /etc/docker/daemon.json | jq -c .`);
  expect(out).toBe('0\n{"debug":true}\n');
});

it('a container can ping a domain with a country suffix such as .com.ec', async () => {
  expect((await run('docker run -q alpine ping -c1 shop.com.ec > /dev/null; echo $?')).out).toBe('0\n');
});

it('Tomcat 8.0 serves its default start page', async () => {
  const { out } = await run('docker run -qd -p 80:8080 tomcat:8.0-jre8 > /dev/null; curl -s localhost');
  expect(out).toContain('Congratulations');
});

it('docker run inside a container forwards SIGTERM to the container that it started', async () => {
  const { out } = await run(`s=/var/run/docker.sock
    docker run -qd --name outer -v $s:$s docker docker run --name inner alpine sh -c 'trap "echo TERM; exit" TERM; sleep 900 & wait' > /dev/null
    sleep 20; docker stop outer > /dev/null; docker logs inner`);
  expect(out).toBe('TERM\n');
});

it("docker-machine.exe can add an engine flag to a machine's boot2docker profile", async () => {
  const { out } = await runPage(`docker-machine.exe create -d virtualbox box > /dev/null
docker-machine.exe ssh box "sudo sed -i '/^EXTRA_ARGS/a --insecure-registry depot:5000' /var/lib/boot2docker/profile"
docker-machine.exe restart box > /dev/null
docker-machine.exe ssh box docker info | grep -o 'depot.*'`);
  expect(out).toBe('depot:5000\n');
});

it('nip.io and sslip.io names resolve to the address in the name, and localtest.me to loopback', async () => {
  const { out } = await run(`docker service create -q -p 80:80 nginx > /dev/null
    for name in shop.localtest.me a.b.192.168.99.102.nip.io shop-192-168-99-103.sslip.io; do
      curl -so /dev/null -w '%{http_code} ' $name; dig +short $name; done`);
  expect(out).toBe('200 127.0.0.1\n200 192.168.99.102\n200 192.168.99.103\n');
});

it('an engine created by docker-machine has its driver as the provider label', async () => {
  const { out } = await run(`docker-machine create -d digitalocean --digitalocean-access-token x sea > /dev/null
    docker-machine ssh sea docker info -f {{.Labels}}
    docker-machine create box > /dev/null; docker-machine ssh box test -f /var/lib/boot2docker/profile
    docker-machine restart box > /dev/null; docker-machine ssh box docker info -f {{.Labels}}`);
  expect(out).toBe('[provider=digitalocean]\n[provider=virtualbox]\n');
});

it('<node> maps to the only node, and <container> to a container that is newer than the services', async () => {
  const { out } = await runPage(`docker swarm init > /dev/null
docker node inspect -f '{{.Spec.Role}}' <node>
docker service create -q nginx > /dev/null
docker run -qd -e WHO=plain redis > /dev/null
docker exec <container> printenv WHO`);
  expect(out).toBe('manager\nplain\n');
});

it("Python's http.server lists the folders of / with a trailing slash", async () => {
  const { out } = await run('docker run -qd -p 80:8000 python python -m http.server > /dev/null; curl -s localhost');
  expect(out).toContain('<a href="etc/">etc/</a>');
});

it('nginx and httpd installed by dnf or yum in a build serve their document roots', async () => {
  const { out } = await run(`docker build -qt one - > /dev/null <<'E'
FROM rockylinux:9
RUN dnf -y install nginx && echo first > /usr/share/nginx/html/index.html
CMD ["/usr/sbin/nginx", "-g", "daemon off;"]
E
docker build -qt two - > /dev/null <<'E'
FROM centos:7
RUN yum install -y httpd
RUN echo second > /var/www/html/index.html
CMD /usr/sbin/httpd -D FOREGROUND
E
docker run -d -p 81:80 one > /dev/null; docker run -d -p 82:80 two > /dev/null; sleep 2; curl -sS localhost:81 localhost:82`);
  expect(out).toBe('first\nsecond\n');
});

it('placeholders work without brackets or with double ones, and map to the newest service', async () => {
  const { out } = await runPage(`docker service create -q --name old nginx > /dev/null
docker service create -q --name new nginx > /dev/null
docker service inspect -f '{{.Spec.Name}}' SERVICE_NAME <service name/id>
docker node inspect -f '{{.Spec.Role}}' <<name of worker 1>> manager-hostname
docker inspect -f '{{.Status.State}}' TASK_ID
mkdir /home/share && echo made`);
  expect(out).toBe('new\nold\nworker\nmanager\nrunning\nmade\n');
});

it('a tutorial waits for a promotion to finish before it stops another manager', async () => {
  const { out } = await runPage(`docker node promote swarm-2 swarm-3 > /dev/null
systemctl stop docker
docker -H swarm-2 node ls -q -f role=manager | wc -l`);
  expect(out).toBe('3\n');
});

it("a replicated job completes even though its program isn't simulated", async () => {
  const { out } =
    await run(`docker service create -q --name fill --mode replicated-job acme/shop fill-tables > /dev/null
docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('0/1 (1/1 completed)\n');
});

it('the shell replaces the join token XXXX, and answers yes to docker network prune', async () => {
  const { out } = await runPage(`docker swarm init > /dev/null
ssh swarm-2 docker swarm join --token XXXX swarm-1:2377
docker network create spare > /dev/null
docker network prune # unused ones`);
  expect(out).toMatch(/^This node joined a swarm as a worker.*Deleted Networks:\nspare\n/s);
});

it('a mount without a driver uses an existing plugin volume of that name', async () => {
  const { out } = await run(`docker plugin install --grant-all-permissions vieux/sshfs > /dev/null
docker volume create -d vieux/sshfs far
docker run -q -v far:/far alpine echo mounted`);
  expect(out).toBe('far\nmounted\n');
});

it('a stopped Tomcat container exits with code 143', async () => {
  const { out } = await run('id=$(docker run -qd tomcat); sleep 5; docker stop $id > /dev/null; docker wait $id');
  expect(out).toBe('143\n');
});

it("docker_gwbridge is listed right after init, and apt-get's question in a container is answered", async () => {
  const { out } = await runPage(`docker swarm init > /dev/null
docker network ls --format {{.Name}} | grep gw
docker run -q -it nginx bash
apt-get update -qq
apt-get install dnsutils
n
apt-get install dnsutils
which dig
exit`);
  expect(out).toMatch(/^docker_gwbridge\n.*\[Y\/n\] n\nAbort\.\n.*\[Y\/n\] y\n.*\/usr\/bin\/dig\n/s);
});

it('a tutorial types into docker:dind containers from Compose, and removes the node of a deleted one', async () => {
  const engine = (name: string) =>
    `${name}: {image: "docker:dind", privileged: true, container_name: ${name}, hostname: ${name}}`;
  fs.writeFileSync(path.join(cwd, 'compose.yml'), `services: {${['mgr1', 'mgr2', 'w1'].map(engine).join(', ')}}`);
  const { out } = await runPage(`docker compose up -d > /dev/null
docker exec -it mgr1 sh
docker swarm init > /dev/null
docker network ls
exit
docker exec mgr2 docker swarm join --token SWMTOKEN mgr1:2377
docker exec w1 docker swarm join --token [token] mgr1:2377
docker rm -f w1
docker exec mgr1 docker node rm w1`);
  fs.rmSync(path.join(cwd, 'compose.yml'));
  expect(out).toMatch(/docker_gwbridge.*as a manager\.\n.*as a worker\.\nw1\nw1\n$/s);
});

it("a file is rewritten when a tutorial shows it changed, even with a space in the prompt's folder", async () => {
  const prompt = 'me@pc:/mnt/d/term 6$';
  expect((await runPage(`${prompt} cat a.yml\none\n${prompt} cat a.yml\ntwo\n`)).out).toBe('one\ntwo\n');
});

it("docker volume rm after stack rm waits until the stack's containers have exited", async () => {
  const { out } =
    await runPage(`echo 'services: {a: {image: alpine, command: sleep 1d, volumes: ["data:/v"], deploy: {mode: global}}}
volumes: {data: {}}' | docker stack deploy -c - s > /dev/null
docker stack rm s > /dev/null
docker volume rm s_data`);
  expect(out).toBe('s_data\n');
});

it("a script's #! options apply, and a swarm leave in an unused function doesn't make it start with a swarm", async () => {
  const script =
    '#!/bin/bash -e\nclean() {\n  docker swarm leave -f\n}\ndocker swarm init | pv -qL 100 | head -c 5\nfalse\necho on';
  expect((await runPage(script)).out).toBe('Swarm');
});

it('a systemd mount unit that is enabled by its path mounts an NFS share', async () => {
  const { out } =
    await run(`ssh swarm-2 'mkdir -p /srv/x; echo hi > /srv/x/a; echo "/srv/x *(rw)" >> /etc/exports; exportfs -a'
printf '[Mount]\\nWhat=swarm-2:/srv/x\\nWhere=/mnt/x\\nType=nfs' > /etc/systemd/system/mnt-x.mount
systemctl enable --now /etc/systemd/system/mnt-x.mount; cat /mnt/x/a`);
  expect(out).toBe('hi\n');
});

it("nodes get their names from a tutorial's node list, and an image pulled for a task has no tag", async () => {
  const { out } = await runPage(`box% docker node ls --format {{.Hostname}}
3hdqa8wmzkc5n2eb9fyrotul4    worker2  Ready   Active
r487mtgw63dpyaxuqkfb9zs2c *  boss     Ready   Active        Leader
 docker service create -q --mode global nginx > /dev/null
box% hostname; docker images --format '{{.Repository}} {{.Tag}}'`);
  expect(out).toBe('boss\nworker2\nboss\nnginx <none>\n');
});

it('each machine joins only once, even if the output of swarm init repeats the join command', async () => {
  const join = 'docker swarm join --token SWMTKN-1-xxx 10.0.0.1:2377';
  const count = 'docker node ls -q | wc -l';
  const logins = `[root@a1 ~]# docker swarm init\n[root@swarm-02 ~]# ${join}\n[root@swarm-03 ~]# ${join}\n[root@a1 ~]# ${count}`;
  expect((await runPage(logins)).out).toMatch(/\n3\n$/);
  const shown = `docker swarm init\nTo add a worker to this swarm, run the following command:\n\n    ${join}\n${join}\n${count}`;
  expect((await runPage(shown)).out).toMatch(/\n2\n$/);
});

it('a command without a prompt runs on the same machine as the previous command', async () => {
  const page = '$ hostname\nme@swarm-2:~$ hostname\ndocker run -q --rm --uts host alpine hostname\n';
  expect((await runPage(page)).out).toBe('swarm-1\nswarm-2\nswarm-2\n');
});

it('a machine runs its cron jobs, including those that a tutorial types after crontab -e', async () => {
  const { out } = await runPage(`crontab -e
*/2 * * * * docker info -f {{.Name}} >> /var/log/jobs
ssh swarm-2 'echo "* * * * * hostname >> /var/log/jobs" | crontab -'
sleep 150; crontab -r; sleep 120; cat /var/log/jobs; ssh swarm-2 uniq -c /var/log/jobs`);
  expect(out).toBe('swarm-1\n      4 swarm-2\n');
});

it("placeholders work with a port or on a continued line, and a manager answers the author's address", async () => {
  const { out } = await runPage(`for name in m w1 w2; do docker-machine create $name; done > /dev/null
docker-machine ssh m 'docker swarm init --advertise-addr eth1; docker service create -q --name web --replicas 2 -p 80:80 nginx' > /dev/null
docker-machine ssh w1 \\
  docker swarm join --token <token> <manager ip>:2377
docker-machine ssh w2 docker swarm join --token <token> <IP_ADDRESS:2377>
curl -sI 192.168.64.14 | grep -c 200
eval $(docker-machine env m)
docker service logs <task ID> | cut -d. -f2 | sort -u | wc -l`);
  expect(out).toBe(`${'This node joined a swarm as a worker.\n'.repeat(2)}1\n1\n`);
});

it("psql -d isn't mistaken for detach, and an nginx stream proxy alternates between its servers", async () => {
  const { out } =
    await runPage(`echo 'events {} stream { upstream s { server aa:5432; server bb:5432; } server { listen 5432; proxy_pass s; } }' > stream.conf
{ docker network create net; for name in aa bb; do docker run -d --network net --name $name -e POSTGRES_HOST_AUTH_METHOD=trust postgres:16; done; sleep 20
docker run -d --network net --name front -v $PWD/stream.conf:/etc/nginx/nginx.conf nginx; } > /dev/null
docker exec -it aa psql -U postgres -d postgres
select 40 + 2;
\\q
for turn in 1 2 3 4; do docker exec aa psql -h front -U postgres -Atc 'select inet_server_addr()'; done | sort | uniq -c`);
  expect(out).toMatch(/ 42\r?\n.*\n +2 \S+\n +2 \S+\n$/s);
});

it("the author's token joins the swarm at the given address, and docker-machine start takes 30 seconds", async () => {
  const { out } =
    await runPage(`{ docker swarm init; docker-machine create m; docker-machine create w; docker-machine ssh m docker swarm init --advertise-addr eth1
docker-machine ssh w docker swarm join --token SWMTKN-1-xxx 192.168.99.100:2377; docker-machine stop w; sleep 30; SECONDS=0; docker-machine start w; } > /dev/null
echo $SECONDS; docker-machine ssh m docker node ls --format {{.Hostname}}`);
  expect(out).toBe('30\nm\nw\n');
});

it.each(['while true; do sleep 1; done', 'docker events'])(
  "the shell's automatic Ctrl-C runs a script's INT trap: %s",
  async (line) => {
    const { out } = await runPage(`#!/bin/bash\ntrap 'echo cleaned; exit' INT\n${line}\necho behind`);
    expect(out).toBe('cleaned\n');
  },
);

it('a prompt such as [n1]> names its machine, and <config ID> maps to the only config', async () => {
  const { out } = await runPage(`[n1]> echo x | docker config create site - > /dev/null
[n1]> docker config inspect \\
 > -f {{.Spec.Name}} <config ID>
[n1]> hostname`);
  expect(out).toBe('site\nn1\n');
});

it('placeholders in square brackets or braces are replaced, but not inside quotes', async () => {
  const { out } = await runPage(`docker service create -q --name web nginx > /dev/null
docker service scale -d [service-id]=2
docker service inspect -f '{{.Spec.Name}} [name] ' {service name}
docker run -q alpine echo [x] {a,b}`);
  expect(out).toBe('web scaled to 2\nweb [name] \n[x] a b\n');
});

it("a tutorial's commands run with a bare #, a truncated prompt or none, and node ls output names a worker", async () => {
  const { out } = await runPage(`\u25b6 docker swarm init > /dev/null; docker run -qd --name aa nginx > /dev/null
docker rm -f aa
\u25b6 docker swarm join --token <token> <ip>:2377
# docker node ls --format {{.Status}}
ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS
3hdqa8wmzkc5n2eb9fyrotul4     oak        Ready     Active
\u25b6 docker node promote oak`);
  expect(out).toBe(
    'aa\nThis node joined a swarm as a worker.\nReady\nReady\nNode oak promoted to a manager in the swarm.\n',
  );
  expect((await runPage('root@box ~]# hostname\nbox')).out).toBe('box\n');
});

it('x.x.x.x is treated as an address placeholder, and an unknown word maps to the only unnamed service', async () => {
  const { out } = await runPage(`docker swarm init --advertise-addr x.x.x.x > /dev/null
docker swarm join --token <token> <host:port> > /dev/null
docker service create -q nginx > /dev/null
docker service inspect -f {{.Spec.Mode.Replicated.Replicas}} tgz
docker node update --availability drain nombre_nodo > /dev/null
docker node update --label-add a=b <HOSTNAME> > /dev/null
docker node inspect -f '{{.Spec.Availability}} {{.Spec.Labels}}' swarm-2
echo x | docker secret create key - > /dev/null; docker inspect -f {{.Spec.Name}} SECRET_NAME`);
  expect(out).toBe('1\ndrain map[a:b]\nkey\n');
});

it("service ls first shows a removed container as missing, and --network container: maps the author's task", async () => {
  const { out } = await runPage(`docker service create -q --name web --mode global nginx > /dev/null
docker rm -f $(docker ps -q) > /dev/null
docker service ls --format {{.Replicas}}
docker service ls --format {{.Replicas}}
docker service create -q --name one nginx > /dev/null
docker run -q --network container:one.1.7k2wfu4gr6yn1pj9h3bt52x46 alpine nc -z localhost 80; echo $?`);
  expect(out).toBe('2/2\n3/3\n0\n');
});

it("a tutorial's lines are typed into docker compose exec, and into commands that read up to Ctrl-D", async () => {
  const { out } = await runPage(`cat > compose.yml
services: {a: {image: alpine, command: sleep 99, init: true}}
^D
docker compose up -d 2> /dev/null
docker compose exec a sh
echo inside
exit
docker config create key -
open sesame

docker config inspect -f '{{printf "%s" .Spec.Data}}' key`);
  expect(out).toMatch(/\ninside\n.*exit\n\w{25}\nopen sesame\n\n$/);
});

it("docker exec picks the service named in the placeholder, or one that the command doesn't connect to", async () => {
  const { out } =
    await runPage(`docker service create -q --name client --mode global -e IS=client alpine sleep 999 > /dev/null
docker service create -q --name web --mode global -e IS=web nginx > /dev/null
docker exec <client-container-id> printenv IS
docker exec <nginx container> printenv IS
docker service create -q --name db --mode global -e IS=db nginx > /dev/null
docker service create -q --name shop -e IS=shop nginx > /dev/null
docker exec 9d7d4c2b1b80 sh -c 'printenv IS' shop:80
docker exec shop.1.<TASK ID> printenv IS`);
  expect(out).toBe('client\nweb\ndb\nshop\n');
});

it('a service runs a committed tag of an official image, and docker logs warns about an unknown image', async () => {
  const { out, err } = await runPage(`docker run -qd httpd > /dev/null
docker exec da1 sh -c 'echo mine > htdocs/index.html'
docker commit da1 httpd:v1 > /dev/null
docker service create -q --constraint node.role==manager -p 80:80 httpd:v1 > /dev/null
curl -s localhost
docker logs $(docker run -qd acme/shop)`);
  expect(out).toBe('mine\n');
  expect(err).toContain("doesn't know acme/shop, so this log lacks");
});

it("draining <node-ID> picks a node that is up, and worker01-node is accepted as a worker's name", async () => {
  const { out } = await runPage(`ssh swarm-2 docker swarm leave > /dev/null
docker node update --availability drain <node-ID> > /dev/null
docker node update --label-add a=b worker01-node > /dev/null
docker node inspect -f '{{.Spec.Availability}} {{.Status.State}}' worker01-node`);
  expect(out).toBe('drain ready\n');
});

it('the workers of a script that recreates its swarm can leave the old swarm and join the new one', async () => {
  const { out } = await runPage(`#!/bin/bash
if true; then
  docker swarm leave -f
  docker swarm init > /dev/null
fi
ssh 10.9.0.5 docker swarm leave
ssh 10.9.0.5 docker swarm join --token $(docker swarm join-token -q worker) swarm-1:2377
docker node ls -q | wc -l`);
  expect(out).toBe('Node left the swarm.\nThis node joined a swarm as a worker.\n2\n');
});

it("BuildKit refuses a custom network, and a container's non-root user can't signal root's processes", async () => {
  const { out, err } = await run(`echo FROM alpine | docker build --network n -; ls -1q /nowhere 2>&1
docker run -qd --name box --init alpine sleep 99 > /dev/null
docker exec -u 9 box sh -c 'kill 1 || pkill sleep || killall -q sleep || echo refused'
docker exec box pkill sleep && echo sent`);
  expect(err).toContain('network mode "n" not supported by buildkit');
  expect(err.match(/Operation not permitted/g)).toHaveLength(3);
  expect(out).toMatch(/No such file or directory\nrefused\nsent\n$/);
});

it('placeholders name new services and stacks, and an ID shown after a create maps to that service', async () => {
  const { out } = await runPage(`$ docker service create -q --name first nginx > /dev/null
ub5dk72hsnemwqzafty9lpx3g
$ docker service create -q --name <service name> nginx > /dev/null
$ echo 'services: {a: {image: nginx}}' | docker stack deploy -d -c - <my-stack> > /dev/null
$ docker stack services --format {{.Name}} <stack-name>
$ docker service inspect -f {{.Spec.Name}} ub5dk72hsnemwqzafty9lpx3g service-name`);
  expect(out).toBe('my-stack_a\nfirst\nservice-name\n');
});

it("a stress image fails when it exceeds its memory limit, and apt uses the image's Ubuntu release", async () => {
  const { out } = await run(`docker run -qm 64m acme/stress --vm 1 --vm-bytes 1G > /dev/null; echo $?
    docker run -q ubuntu:22.04 apt-get update | head -1`);
  expect(out).toMatch(/^(?:1|137)\nGet:1 http:..archive.ubuntu.com.ubuntu jammy InRelease/);
});

it('docker node rm reports a missing node if the script only starts its dind container later', async () => {
  const { out } = await runPage(`#!/bin/bash
docker node rm worker-1 2>&1
docker run -qd --privileged --hostname worker-1 docker:dind > /dev/null`);
  expect(out).toContain('node worker-1 not found');
});

it('a truncated join token still works, and docker-117 means the node whose address ends in 117', async () => {
  const { out } = await runPage(`docker swarm init --advertise-addr 192.168.10.117 > /dev/null
ssh node2 docker swarm join --token SWMTKN-1-invalid123456 192.168.10.117:2377
ssh node2 docker swarm join --token SWMTKN-1-2kijqqjmhdfb30d6 192.168.10.117:2377
docker swarm join --token <token> <ip>:2377 > /dev/null
docker node inspect -f {{.Spec.Role}} docker-117`);
  expect(out).toBe('This node joined a swarm as a worker.\nmanager\n');
  expect((await runPage('swarm1#> hostname\nswarm1')).out).toBe('swarm1\n');
});

it('an official tag can still be pulled after a user gives a local image the same tag', async () => {
  const { out } = await run(`docker pull -q redis > /dev/null; docker tag redis redis:3.0.6; docker tag redis redis:v1
    for tag in 3.0.6 v1; do ssh swarm-2 docker pull -q redis:$tag > /dev/null; echo $?; done`);
  expect(out).toBe('0\n1\n');
});
