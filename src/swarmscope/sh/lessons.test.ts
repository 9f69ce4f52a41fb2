// Small steps of lessons, which a reader tries beside the page's own.
import { expect, it } from 'vitest';
import { scriptFolder } from './testing/run';

const { run } = scriptFolder();
const code = "curl -so /dev/null -m 2 -w '%{http_code}\\n'";

it('nginx keeps its settings until a reload, and its workers read no file of root alone', async () => {
  const { out } = await run(`
    docker run -qd --name web -p 80:80 nginx > /dev/null; sleep 1
    docker exec web sh -c 'echo "server { return 200 \\$nginx_version; }" > /etc/nginx/conf.d/default.conf; chmod 600 /usr/share/nginx/html/*'
    ${code} localhost; docker exec web nginx -s reload 2> /dev/null; curl -s localhost
    docker run nginx --replicas 3 2>&1; echo $?`);
  expect(out).toMatch(/^403\n1\.\d+\.\d+\/docker-entrypoint.sh: 47: exec: --replicas: not found\n127\n$/);
});

it('Apache goes on after a test of its files, and a paused task does not answer', async () => {
  const { out } = await run(`
    docker service create -q --name web --constraint node.role==manager -p 80:80 httpd > /dev/null; c=$(docker ps -q)
    docker exec $c httpd -t 2>&1 | tail -n 1; docker exec $c apachectl graceful; curl -s localhost | grep -c 'It works'
    docker exec $c chmod 600 htdocs/index.html; ${code} localhost
    docker events --since 1m --until 0s -f event=start -f image=httpd | wc -l; docker pause $c > /dev/null; curl -s -m 2 localhost; echo $?`);
  expect(out).toBe('Syntax OK\n1\n403\n1\n28\n');
});

it('whoami takes a status for its health, and waits', async () => {
  const { out } = await run(`
    docker run -qd -p 80:80 traefik/whoami > /dev/null; sleep 1; curl -s -d 500 localhost/health
    ${code} localhost/health; ${code} 'localhost/?wait=1s'; ${code} 'localhost/?wait=3s'`);
  expect(out).toBe('500\n200\n000\n');
});

it('all tags are pushed, a public resolver answers, and the journal has the lines of a container', async () => {
  const { out } = await run(`
    docker service create -q -p 5000:5000 registry:2 > /dev/null; docker pull -q alpine > /dev/null
    for tag in 1 2; do docker tag alpine localhost:5000/a:$tag; done; docker push -qa localhost:5000/a; curl -s localhost:5000/v2/a/tags/list
    for dns in 8.8.8.8 10.9.9.9; do docker run --dns $dns alpine nslookup docker.com &> /dev/null; echo $?; done
    docker run --name said --log-driver journald alpine echo hello > /dev/null; journalctl -o cat CONTAINER_NAME=said`);
  expect(out).toBe('localhost:5000/a\n{"name":"a","tags":["1","2"]}\n0\n1\nhello\n');
});

it("an engine offers the resources of its settings, and MySQL's users are in its own database", async () => {
  const { out } = await run(`
    echo '{"node-generic-resources": ["GPU=a", "GPU=b"]}' > /etc/docker/daemon.json; systemctl restart docker
    docker service create -d --name g --replicas 3 --generic-resource GPU=1 nginx > /dev/null
    docker run -qd --name db -e MYSQL_ALLOW_EMPTY_PASSWORD=1 mysql > /dev/null; sleep 60; docker service ls --format {{.Replicas}}
    docker exec db mysql -Ne "select database(); use mysql; update user set host = '%'; select distinct user from user"`);
  expect(out).toBe('2/3\nNULL\nroot\n');
});
