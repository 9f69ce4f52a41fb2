import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { cwd, run } = emptyFolder();
const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;
const outside = emptyFolder().cwd;

it("a mounted script or config replaces an image's entrypoint, and a script in docker:dind can start dockerd", async () => {
  const { out } = await run(`
    printf '#!/bin/sh\\necho mine\\nexec "$@"\\n' > own.sh; chmod +x own.sh; docker config create c own.sh > /dev/null
    docker run -qd --name web -p 80:80 -v $PWD/own.sh:/docker-entrypoint.sh nginx > /dev/null
    docker service create -q --name s --config src=c,target=/docker-entrypoint.sh,mode=0755 nginx > /dev/null
    docker logs web | grep mine; docker service logs --raw s 2>&1 | grep mine; curl -s localhost | grep -c '<h1>Welcome'
    docker run -qd --privileged -h in --name in docker:dind sh -c 'dockerd & sleep 9; docker info -f {{.Name}}; wait' > /dev/null
    sleep 20; docker logs in`);
  expect(out).toBe('mine\nmine\n1\nin\n');
});

it('a bind-mounted directory is empty in the next container after it was removed on the host', async () => {
  const { out } = await run(`look() { docker run --rm -v $PWD/$1:/m alpine sh -c 'echo [$(ls /m)]; touch /m/new'; }
    mkdir a; touch a/old; look a; rm -r a; look a
    look b; sudo rm -rf b; mkdir b; look b`);
  expect(out).toBe('[old]\n[]\n[]\n[]\n');
});

it("a non-root user can write to its tmpfs, its home directory and its server's files", async () => {
  const { out } = await run(`r() { docker run -q --rm "$@"; }
    r -u 1000 --tmpfs /x:uid=1000,mode=700 alpine touch /x/a; echo $?
    r -u postgres postgres:16 sh -c 'cd && touch .pgpass && pwd'; r -u www-data wordpress touch wp-content/a; echo $?
    r ubuntu id -u ubuntu; r ubuntu:22.04 id -u ubuntu; r -u nobody alpine su -c id; echo $?
    docker run -dq -v jv:/var/jenkins_home jenkins/jenkins > /dev/null; r -v jv:/v alpine ls /v/secrets`);
  expect(out).toBe('0\n/var/lib/postgresql\n0\n1000\n1\ninitialAdminPassword\n');
});

it("chown and chmod on the host let a container's user write to a bind-mounted directory", async () => {
  const { out } = await run(`w() { docker run -q --rm -u 472 -v $1:/d alpine touch /d/x 2> /dev/null; echo -n "$? "; }
    for d in /srv/a $PWD/own; do sudo mkdir -p $d/{1,2,3}; sudo chown -R 472:472 $d/1; chmod 777 $d/2; w $d/1; w $d/2; w $d/3; done
    ssh ubuntu@swarm-2 'mkdir e; docker run -q -u 1000 -v $PWD/e:/d alpine touch /d/x; echo $?'`);
  expect(out).toBe('0 0 1 0 0 1 0\n');
});

it('bind mounts stay correct when a file replaces a directory, or a directory is moved or removed', async () => {
  const { out } = await run(`r() { docker run -q --rm -v $PWD/$1:/m alpine sh -c "$2"; }
    r c.yml true; rm -rf c.yml; echo a > c.yml; r c.yml 'cat /m'
    mkdir e; r e 'echo b > /m/log'; mv e old; cat old/log; ls e
    mkdir h; docker run -dq --name cc -v $PWD/h:/h nginx > /dev/null; echo c > h/f; docker cp -q cc:/h/f got; cat got
    docker stop cc > /dev/null; rm -r h; docker start cc`);
  expect(out).toBe('a\nb\nc\ncc\n');
});

it("templates in a service's volume options and labels are expanded", async () => {
  const { out } =
    await run(`mkdir /srv/n1; docker service create -q --constraint node.role==manager --name mm --mount \\
    'src=ww,dst=/d,volume-label=s={{.Service.Name}},volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/srv/n{{.Task.Slot}}' nginx > /dev/null
    docker volume inspect -f '{{.Labels.s}} {{.Options.device}}' ww`);
  expect(out).toBe('mm /srv/n1\n');
});

it("chmod and chown on the host don't make containers see stale or unmounted file contents", async () => {
  const { out } =
    await run(`mkdir g; cd g; echo a > f; touch x; mkdir sub; chmod -R 777 .; chown 1000 f; echo b > f; rm x; docker ps -q
    docker run -q -v /:/h alpine ls /h$PWD; rmdir sub; docker run -v $PWD:/m alpine sh -c 'ls /m; cat /m/f'
    cd ..; mkdir z; echo 1 > z/f; docker run -d --name zz -v $PWD/z:/z alpine sleep 99 > /dev/null; mv z y; docker exec zz cat /z/f`);
  expect(out).toBe('sub\nf\nb\n1\n');
});

it('a service can bind-mount standard Linux directories such as /usr/share/zoneinfo', async () => {
  const { out } = await run(`
    docker service create -q --name a --mount type=bind,src=/usr/share/zoneinfo,dst=/z --mount type=bind,src=/var/cache,dst=/c nginx > /dev/null
    sleep 10; docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('1/1\n');
});

it('an engine in a container can bind-mount the directories that are mounted into that container', async () => {
  const { out } =
    await run(`mkdir lab; echo page > lab/a; docker run -d -q --privileged --name one -v $PWD/lab:/lab docker:dind > /dev/null
    docker exec one docker run -q --rm -v /lab:/data alpine sh -c 'cat /data/a; echo back > /data/b'; docker exec one cat /lab/b`);
  expect(out).toBe('page\nback\n');
});

it('a tmpfs volume loses its files when no container uses it, and an NFS mount with `ro` refuses writes', async () => {
  const { out } =
    await run(`${helpers}; v() { docker volume create "$@" > /dev/null; }; refused() { grep -c Read-only; }
    v -o type=tmpfs -o device=tmpfs tv; r -v tv:/t alpine touch /t/a; d holds -v tv:/t alpine sleep 99
    r -v tv:/t alpine touch /t/b; r -v tv:/t alpine ls /t
    ssh swarm-2 mkdir /srv/n; v -o type=nfs -o o=addr=swarm-2,ro -o device=:/srv/n nv; r -v nv:/n alpine touch /n/x | refused
    mkdir /mnt/n; mount -t nfs -o ro swarm-2:/srv/n /mnt/n; touch /mnt/n/y 2>&1 | refused; r -v /mnt/n:/n alpine touch /n/z | refused
    mount -o remount,rw /mnt/n; touch /mnt/n/ok; ssh swarm-2 ls /srv/n`);
  expect(out).toBe('b\n1\n1\n1\nok\n');
});

it.each(['data', '/srv'])('cp and realpath follow a symlink inside a mount of %s', async (source) => {
  const { out } = await run(
    `docker run -v ${source}:/b -w /b debian sh -c 'mkdir 1 2; touch 1/a; ln -s 1 latest; cp -a latest/. 2/; find 2; realpath latest/a'`,
  );
  expect(out).toBe('2\n2/a\n/b/1/a\n');
});

it("containers follow a symlink that replaces a volume's _data directory", async () => {
  const { out } =
    await run(`v=/var/lib/docker/volumes/$(docker volume create site); mkdir -p /opt/site; echo a > /opt/site/f
    rm -rf $v/_data; ln -s /opt/site $v/_data; docker run -v site:/d alpine sh -c 'cat /d/f; echo b > /d/g'; cat /opt/site/g $v/_data/g`);
  expect(out).toBe('a\nb\nb\n');
});

it('a bind mount shows a change made on the simulated machine, and the real file stays unchanged', async () => {
  const path = `${outside}/f`;
  fs.writeFileSync(path, 'old\n');
  expect((await run(`echo new > ${path}; docker run -v ${path}:/f alpine cat /f`)).out).toBe('new\n');
  expect(fs.readFileSync(path, 'utf8')).toBe('old\n');
});

it("symlinks in a bind mount don't expose real files outside the mounted directory", async () => {
  fs.mkdirSync(`${cwd}/v/d`, { recursive: true });
  fs.writeFileSync(`${cwd}/private`, 'private\n');
  fs.writeFileSync(`${cwd}/v/d/f`, 'within\n');
  for (const [name, target] of Object.entries({ h: `${cwd}/private`, out: '../private', near: 'd' }))
    fs.symlinkSync(target, `${cwd}/v/${name}`);
  const { out } = await run('docker run -q -v $PWD/v:/w alpine cat /w/h /w/out /w/near/f');
  expect(out).toBe('within\n');
});

it("a symlink's target keeps its files when the link is also mounted, or is replaced by a directory", async () => {
  const { out } = await run(`mkdir -p l/site; cd l; echo one > site/f; ln -s site ln; ln -s site cur
    docker run -q -v $PWD/ln:/a alpine true; docker run -dq --name both -v $PWD:/a alpine sleep 99 >/dev/null
    rm cur; mkdir cur; echo two > cur/f; docker exec both cat /a/site/f /a/ln/f /a/cur/f; cat site/f`);
  expect(out).toBe('one\none\ntwo\none\n');
});

it('a running container sees changes in a bind-mounted directory', async () => {
  const { out } = await run(`
    mkdir site; echo one > site/index.html
    docker run -d --name web -p 8080:80 -v $PWD/site:/usr/share/nginx/html nginx > /dev/null 2>&1
    curl -s localhost:8080; echo two > site/index.html; curl -s localhost:8080
    echo new > site/more; docker exec web cat /usr/share/nginx/html/more; rm site/more; curl -so /dev/null -w '%{http_code}' localhost:8080/more; rm -r site`);
  expect(out).toBe('one\ntwo\nnew\n404');
});

it('/var/run is a symlink to /run, also for image files, mounts and secrets', async () => {
  const { out } = await run(`
    echo hidden | docker secret create key - > /dev/null
    docker service create -q --name web --secret key --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock --mount type=tmpfs,dst=/var/run/own nginx > /dev/null
    in="docker exec $(docker ps -qf name=web)"
    $in readlink /var/run; $in cat /var/run/secrets/key; $in ls /run; $in sh -c 'mkdir /var/run/own/a; seq 2000 > /run/own/a/b; df --output=used,target /var/run/own'
    $in sh -c 'ln -s /etc/passwd /var/run/link; rm /run/link; ls /var/run/link' 2>&1`);
  expect(out).toBe(
    '/run\nhidden\ndocker.sock\nlock\nnginx.pid\nown\nsecrets\n Used Mounted on\n   12 /run/own\n' +
      "ls: cannot access '/var/run/link': No such file or directory\n",
  );
});
