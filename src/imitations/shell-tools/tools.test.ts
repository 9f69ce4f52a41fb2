// Tests that the machine's programs print the same as Ubuntu's.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();
const web = 'docker run -d -p 80:80 nginx > /dev/null 2>&1; sleep 1; ';

it('curl shows its progress meter when it writes to a file or pipe', async () => {
  const head =
    '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
    '                                 Dload  Upload   Total   Spent    Left  Speed\n' +
    '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0';
  expect((await run(`${web}curl localhost | wc -c`)).err).toBe(
    `${head}\r100   615  100   615    0     0   600k      0 --:--:-- --:--:-- --:--:--  600k\n`,
  );
  expect((await run('curl localhost')).err).toBe(
    `${head}\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\ncurl: (7) Failed to connect to localhost port 80 after 0 ms: Couldn't connect to server\n`,
  );
  expect((await run('curl -s localhost; curl --no-progress-meter localhost > x')).err).not.toContain('%');
});

it('TALK-21: an image built from an -onbuild tag runs the application in the build folder', async () => {
  const { out } = await run(`mkdir onbuild; cd onbuild; echo 'FROM node:8-onbuild' > Dockerfile
    echo '{"scripts": {"start": "node app.js"}}' > package.json
    echo 'require("http").createServer((_, answer) => answer.end("mine")).listen(8888)' > app.js
    docker run -d -p 80:8888 $(docker build -q .) > /dev/null; curl -s localhost`);
  expect(out).toBe('mine');
});

it("nginx, Traefik, uname and openssl print real values, and gpg says what isn't simulated", async () => {
  const { out, err } = await run(`${web}curl -s localhost/none | grep -o 'nginx/[0-9]'; uname -o
    for tag in v2.10 v3.1.2; do docker run -q traefik:$tag version | head -2 | xargs; done
    docker run -q nicolaka/netshoot sh -c 'echo a | openssl dgst -md5'
    echo a | gpg --batch -c; echo $?`);
  expect(out).toBe(`nginx/1
GNU/Linux
Version: 2.10.7 Codename: saintmarcelin
Version: 3.1.2 Codename: comte
MD5(stdin)= 60b725f10c9c85c70d97880dfe8191b3
2
`);
  expect(err).toContain("gpg: the question for a passphrase isn't simulated");
});

it("the machine's wget has the output and exit codes of GNU wget", async () => {
  const { out, err } = await run(`${web}
    wget http://localhost; wget -q localhost; wget -nv localhost/nosuch; echo $?; wget --spider -q localhost; echo $?
    wget -q -t 2 --retry-connrefused localhost:81; echo $?; ls index*; rm index*`);
  expect(out).toBe('8\n0\n4\nindex.html\nindex.html.1\n');
  expect(err.replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, 'TIME')).toBe(
    '--TIME--  http://localhost/\nResolving localhost (localhost)... 127.0.0.1\n' +
      'Connecting to localhost (localhost)|127.0.0.1|:80... connected.\n' +
      'HTTP request sent, awaiting response... 200 OK\nLength: 615 [text/html]\nSaving to: ‘index.html’\n\n' +
      `     0K${' '.repeat(55)}100%  601K=0.001s\n\nTIME (601 KB/s) - ‘index.html’ saved [615/615]\n\n` +
      'http://localhost/nosuch:\nTIME ERROR 404: Not Found.\n',
  );
});

it('tar honours --exclude, and tar xz fails on an uncompressed archive', async () => {
  const { out, err } = await run(`
    mkdir -p app/node_modules/x app/log; touch app/log/a.log app/log/b
    tar czf app.tgz --exclude='*.log' --exclude=node_modules app; tar tzf app.tgz
    tar cf app.tar app/log; wc -c < app.tar; tar xzf app.tar; echo $?; tar cf x.tar /none $PWD/app $PWD/app.tar`);
  expect(out).toBe('app/\napp/log/\napp/log/b\n10240\n2\n');
  expect(err).toContain('gzip: stdin: not in gzip format\ntar: Child returned status 1\n');
});

it("file modification times follow the simulation's clock", async () => {
  const { out } = await run(`
    echo > one; sleep 3600; touch -d '9 days ago' old; find . -mtime +7 -name old; find . -mmin -30 -name one
    echo $(( $(date +%s) - $(stat -c %Y one) )); rm one old`);
  expect(out).toBe('./old\n3600\n');
});

it('docker compose config supports --no-interpolate and --resolve-image-digests', async () => {
  const { out } = await run(`
    printf 'services: {a: {image: "nginx:\${T-1}"}}' > compose.yml
    docker compose config --no-interpolate | grep image:; docker compose config --resolve-image-digests | grep image:`);
  expect(out).toMatch(/^ {4}image: nginx:\$\{T-1\}\n {4}image: docker.io\/library\/nginx:1@sha256:[0-9a-f]{64}\n$/);
});

it('lsof names the program on a port, and apt-get and yum report installed packages', async () => {
  const { out } = await run(`${web}
    sudo lsof -i :80; lsof -nP -iTCP:80 -sTCP:LISTEN | wc -l; kill -0 $(lsof -ti:80) 2> /dev/null; lsof -i :81 || echo free
    apt-get install -qq curl; apt-get install -y curl | tail -2; apt-get upgrade -y | tail -2; yum install -y docker-ce | head -1`);
  expect(out.replace(/ \d{5} /g, ' 12345 ')).toBe(
    'COMMAND     PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n' +
      'docker-pr  2080 root    7u  IPv4  12345      0t0  TCP *:http (LISTEN)\n' +
      'docker-pr  2080 root    7u  IPv6  12345      0t0  TCP *:http (LISTEN)\n3\nfree\n' +
      'curl is already the newest version.\n0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n' +
      'Calculating upgrade...\n0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n' +
      'Package docker-ce is already installed.\n',
  );
});

it("sudo runs a command as root, and keeps the user's variables only with -E or --preserve-env", async () => {
  const { out } = await run(`
    export TAG=1; sudo bash -c 'echo "[$TAG] $EUID $USER $LOGNAME \${SUDO_USER:+asked}"'
    sudo -E bash -c 'echo $TAG'; sudo --preserve-env=TAG printenv TAG; sudo -u nobody whoami; sudo apt-get update | tail -1`);
  expect(out).toBe('[] 0 root root asked\n1\n1\nnobody\nReading package lists...\n');
});

it('systemd units that a script writes run their commands on the machine that has the unit', async () => {
  const { out, err } = await run(`
    unit() { printf '%s\\n' '[Service]' "\${@:2}" > /etc/systemd/system/$1.service; }; export N=script
    unit net Type=oneshot RemainAfterExit=yes Environment=N=own 'ExecStart=/usr/bin/docker network create \${N}' 'ExecStop=docker network rm $N'
    unit tick "ExecStart=/bin/sh -c 'while sleep 10; do echo tick \\$N; done'"; unit bad Type=oneshot ExecStart=/bin/false; unit far ExecStart=/opt/far
    systemctl is-active net; systemctl enable --now net tick far; docker network inspect -f '{{.Name}}' own; sleep 25
    systemctl stop tick net; sleep 25; journalctl -u tick -o cat | grep -v service; docker network ls -qf name=own; systemctl start bad || systemctl is-active far
    ssh swarm-2 "$(declare -f unit); unit who Type=oneshot 'ExecStart=docker info -f {{.Name}}'; systemctl start who; journalctl -u who -o cat | grep -v service"`);
  expect(out).toBe('inactive\nown\ntick\ntick\nactive\nswarm-2\n');
  expect(err).toMatch(/^# This shell lacks a program of far.service.*\nJob for bad.service failed/);
});

it("imagetools inspect shows the digest that a service pins, and a bare digest doesn't mean latest", async () => {
  const { out, err } = await run(`
    digest=$(docker buildx imagetools inspect nginx --format '{{json .Manifest}}' | jq -r .digest); docker service create -dq --name w nginx > /dev/null
    docker service inspect w | grep -c "latest@$digest"; docker buildx imagetools inspect nginx@$digest | grep -c "^Digest: *$digest"
    docker buildx imagetools inspect nginx:broken
    docker run -qd -e POSTGRES_PASSWORD=a -v data:/var/lib/postgresql/data postgres@$digest > /dev/null; sleep 5; docker ps | grep -c postgres`);
  expect([out, err]).toEqual(['1\n1\n1\n', 'ERROR: docker.io/library/nginx:broken: not found\n']);
});

it('tail -f --pid ends with the process, and node - reads its program from stdin', async () => {
  const { out } = await run(`
    : > log; { sleep 90; echo late >> log; } & tail -f log --pid=$!; echo 'console.log(process.argv[2])' | node - word`);
  expect(out).toBe('late\nword\n');
});

it('a docker command inside a container creates nothing after it is killed', async () => {
  const { out } = await run(`
    docker run -qd --name cli -v /var/run/docker.sock:/var/run/docker.sock docker:cli sleep 999 > /dev/null
    docker exec cli timeout -s KILL 0.3 docker run -qd --name late nginx; echo $?
    sleep 40; docker ps -aqf name=late`);
  expect(out).toBe('137\n');
});

it("an unknown image pretends to have any file, except a secret that it wasn't given", async () => {
  const { out } = await run(
    `docker run -q acme/app sh -c 'cat /app/any; echo $?; cat /run/secrets/key; echo $?; cat < /run/secrets/key; echo $?'`,
  );
  expect(out).toBe('0\n1\n1\n');
});

it('a Python program that handles SIGTERM and then finishes exits with 0', async () => {
  const { out, err } = await run(`
    printf 'import signal, time\\nsignal.signal(15, lambda *_: print("heard"))\\ntime.sleep(3)\\n' > p.py
    python3 p.py & sleep 1; kill $!; wait $!; echo $?; jq . /dev/null`);
  expect([out, err]).toEqual(['heard\n0\n', '']);
});

it("useradd, usermod and userdel manage a machine's users, and systemctl finds a script's unit", async () => {
  const { out, err } = await run(`
    sudo useradd -m -s /bin/bash -G docker joe; echo joe:x | sudo chpasswd; ls -d /home/joe; id -nG joe; sudo userdel -r joe; id joe
    sudo groupadd docker; echo $?; sudo usermod -aG docker nobody; id -nG nobody | grep -c docker
    printf '[Service]\nExecStart=/bin/true\n' > /etc/systemd/system/hive.service; systemctl enable --now hive && systemctl stop hive; docker ps -q
    docker-machine create one > /dev/null; docker-machine ssh one ifconfig eth1 | grep -o 'inet addr:'`);
  expect(out).toBe('/home/joe\njoe docker\n9\n1\ninet addr:\n');
  expect(err).toBe("id: 'joe': no such user\ngroupadd: group 'docker' already exists\n");
});

it("sh can run an image's entrypoint, and journalctl shows the engine's startup", async () => {
  const { out } = await run(`
    docker run -dq --name stack redis/redis-stack sh /entrypoint.sh > /dev/null; sleep 2; docker ps --format '{{.Names}}'
    sudo journalctl -u docker --no-pager -n 1 | cut -d ' ' -f 4-6; journalctl -u nginx; sudo apt-add-repository ppa:x`);
  expect(out).toBe('stack\nswarm-1 systemd[1]: Started\n-- No entries --\n');
});

it('ssh and scp warn about a new host key each time if the known hosts file is /dev/null', async () => {
  const { out, err } = await run(`
    O='-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null'; echo > f; scp $O f root@swarm-2:f; ssh $O swarm-2 'docker ps -q; ls f'
    ssh -q $O swarm-3 hostname`);
  expect(out).toBe('f\nswarm-3\n');
  expect(err).toBe("Warning: Permanently added 'swarm-2' (ED25519) to the list of known hosts.\r\n".repeat(2));
});

it('setting up a swap file and running apt-mark hold succeed on a machine', async () => {
  const { out, err } = await run(`set -e
    sudo fallocate -l 2G /swapfile; sudo chmod 600 /swapfile; sudo mkswap /swapfile; sudo swapon /swapfile; stat -c %a /swapfile
    echo '/swapfile none swap sw 0 0' | sudo tee -a /etc/fstab; sudo apt-mark hold docker-ce; sudo apt-mark unhold docker-ce`);
  expect(out).toBe('600\n/swapfile none swap sw 0 0\ndocker-ce set on hold.\nCanceled hold on docker-ce.\n');
  expect(err).toBe('');
});

it("ps lists the machine's daemons, and ssh-keygen creates keys that ssh-copy-id accepts", async () => {
  const { out } = await run(`
    pidof dockerd; ps -ef | grep -c '[/]usr/bin/dockerd -H fd://'; ps | tail -n +2 | wc -l
    ssh-keygen -t ed25519 -N '' -f key -C me | tail -1; cut -d ' ' -f 1,3 key.pub; stat -c %a key; ssh-keygen -lf key.pub | grep -o '(.*'
    ssh-keygen -N '' -f key < /dev/null | tail -n +2; ssh-copy-id -i key swarm-2 2> /dev/null | sed -n 2p
    ssh-keygen -q -t ecdsa -b 384 -N '' -f other; ssh-keygen -lf other.pub | cut -d ' ' -f 1,4`);
  expect(out).toBe(
    '812\n1\n4\n+----[SHA256]-----+\nssh-ed25519 me\n600\n(ED25519)\nkey already exists.\nNumber of key(s) added: 1\n384 (ECDSA)\n',
  );
});

it('docker-machine accepts its global options, and reports the driver that was requested', async () => {
  const { out } = await run(
    `docker-machine --debug create -d hyperv one > /dev/null; docker-machine -s /tmp ls --filter driver=hyperv -q
    docker-machine inspect -f '{{.DriverName}}' one; docker-machine rm -f one | tail -1`,
    '--no-init',
  );
  expect(out).toBe('one\nhyperv\nSuccessfully removed one\n');
});

it("docker-machine rm -f ignores unknown machines, and create reuses a built-in machine's name once", async () => {
  const { out, err, status } = await run(
    `set -e; docker-machine rm -f swarm-1 old > /dev/null; docker-machine create -d virtualbox swarm-2 | tail -1
    docker-machine ls -q; docker-machine create swarm-2`,
    '--no-init',
  );
  expect(out).toMatch(/docker-machine env swarm-2\nswarm-2\n$/);
  expect(err.replace(/^Error removing host .*\n/gm, '')).toBe(
    'Can\'t remove "swarm-1"\nCan\'t remove "old"\nDocker machine "swarm-2" already exists\n',
  );
  expect(status).toBe(1);
});

it('docker -H reaches a Docker-in-Docker engine through its published port', async () => {
  const { out } = await run(`
    T=$(docker swarm join-token -q worker); IP=$(docker info -f '{{.Swarm.NodeAddr}}')
    docker run -d --privileged --name inner --hostname inner -p 12375:2375 docker:dind > /dev/null 2>&1; sleep 5
    docker -H localhost:12375 swarm join --token $T $IP:2377; docker node ls --format '{{.Hostname}}'; docker -H localhost:12376 ps 2>&1 | head -1`);
  expect(out).toBe(
    'This node joined a swarm as a worker.\ninner\nswarm-1\nswarm-2\nswarm-3\n' +
      'Cannot connect to the Docker daemon at tcp://localhost:12376. Is the docker daemon running?\n',
  );
});

it('df uses the requested block size, and redis-cli prints a single section of INFO', async () => {
  const { out } = await run(`
    df -BG / | awk '{print $2, $4}'; df --block-size=1M / | awk 'NR == 1 {print $2}'; df -B1G --output=avail / | tail -1
    docker run -d --name store redis > /dev/null 2>&1; sleep 2; docker exec store redis-cli info replication | head -n 2`);
  expect(out).toBe('1G-blocks Available\n59G 47G\n1M-blocks\n       47\n# Replication\r\nrole:master\r\n');
});

it('curl refuses a URL range that expands to too many URLs', async () => {
  const { out, err } = await run("curl 'localhost/[1-999999999]'; echo $?; curl 'localhost/[1-9999][1-9999]'; echo $?");
  expect(out).toBe('3\n3\n');
  expect(err).toMatch(/bad range in URL position 12[\s\S]*range overflow in URL position/);
});

it("usermod and groupmod in a Dockerfile change the IDs of an image's accounts", async () => {
  const { out } = await run(`
    printf 'FROM nginx\\nRUN groupmod -o -g 0 nginx && usermod -o -u 1000 nginx && groupmod -g 1000 -n web nginx\\n' | docker build -q -t own - > /dev/null
    docker run --rm own id nginx; docker run --rm own groupmod -g 1 none 2>&1`);
  expect(out).toBe("uid=1000(nginx) gid=1000(web) groups=1000(web)\ngroupmod: group 'none' does not exist\n");
});

it('docker-compose refuses a scale argument without a number', async () => {
  const { out } = await run(`
    echo 'services: {web: {image: nginx}}' > scale.yml
    docker-compose -f scale.yml up -d --scale web 2>&1 | tail -1; docker-compose -f scale.yml scale web=x 2>&1 | tail -1`);
  expect(out).toBe('Arguments to scale should be in the form service=num\n'.repeat(2));
});

it('yum and dnf install programs in a running container, but only with -y', async () => {
  const { out } = await run(`docker run -qd --name box rockylinux:9 sleep 999 > /dev/null
    docker exec box yum install iproute; docker exec box ip a > /dev/null 2>&1 || echo missing
    docker exec box dnf -y install iproute | tail -1; docker exec box ip -br a | wc -l`);
  expect(out).toBe('Is this ok [y/N]: Operation aborted.\nmissing\nComplete!\n2\n');
});

it("redis-cli reports a server's role, replicas and configuration", async () => {
  const { out } = await run(`docker network create pair > /dev/null
    start() { docker run -qd --net pair --name $1 redis redis-server "\${@:2}" > /dev/null; sleep 3; }
    start copy --replicaof main 6379 --masterauth pw; docker exec copy redis-cli info replication | grep link
    start main --requirepass pw --maxmemory 2mb; start stranger --replicaof main 6379
    ask() { docker exec -e REDISCLI_AUTH=pw "$@" | xargs; }
    ask main redis-cli role; ask copy redis-cli role; ask stranger redis-cli role; ask main redis-cli config get 'maxmem*'
    docker rm -f copy > /dev/null; ask main redis-cli role`);
  expect(out.replace(/172[\d.]+/, 'IP').split(/\r?\n/)).toEqual([
    'master_link_status:down',
    'master 0 IP 6379 0',
    'slave main 6379 connected 0',
    'slave main 6379 connect -1',
    'maxmemory 2097152 maxmemory-policy noeviction',
    'master 0',
    '',
  ]);
});

it('Redis reports the time of its last save, and --scan lists matching keys', async () => {
  const { out } =
    await run(`docker run -qd --name store redis > /dev/null; sleep 3; ask() { docker exec store redis-cli "$@"; }
    ask mset a 1 b 2; before=$(ask lastsave); ask bgsave; echo $(( $(ask lastsave) > before ))
    ask info persistence | grep -c in_progress:0; ask --scan --pattern 'a*'`);
  expect(out).toBe('OK\nBackground saving started\n1\n2\na\n');
});

it('files survive a backup through docker cp, zip and unzip', async () => {
  const { out } = await run(`
    mkdir -p zipped/all; cd zipped; docker run -d --name db postgres:16-alpine sleep 99 2>&1 | grep -c Extracting
    docker exec db bash -c 'mkdir -p /d/e; echo one > /d/a; echo two > /d/e/b.log'; docker cp db:/d/. all
    zip -r all all -x '*.log'; unzip all.zip -d back | wc -l; cat back/all/a all/e/b.log; zip -q none none; echo $?
    pwgen -sA0 12 2 | grep -cE '^[a-z]{12}$'`);
  expect(out).toBe(
    '0\n  adding: all/ (stored 0%)\n  adding: all/a (stored 0%)\n  adding: all/e/ (stored 0%)\n4\none\ntwo\n' +
      '\nzip error: Nothing to do! (none.zip)\n12\n2\n',
  );
});

it('a downloaded docker-compose reports the version in its URL', async () => {
  const { out } = await run(`
    for version in 1.25.4 v2.24.0; do
      curl -sL https://github.com/docker/compose/releases/download/$version/docker-compose-linux-x86_64 -o /usr/local/bin/docker-compose
      docker-compose --version
    done; docker-compose ls -q; echo $?`);
  expect(out).toBe('docker-compose version 1.25.4, build unknown\nDocker Compose version v2.24.0\n0\n');
});

it('mounting a missing file onto a file fails, and Compose 1 refuses a missing build folder', async () => {
  const { err } = await run(`mkdir lacking; cd lacking; docker run -qd -v $PWD/a.conf:/etc/nginx/nginx.conf nginx
    echo 'services: {a: {build: none}}' > docker-compose.yml; docker-compose push`);
  expect(err).toContain('Are you trying to mount a directory onto a file');
  expect(err).toMatch(/build path .*none either does not exist/);
});

it('apt-key, bridge link and consul members work, and only registry 2.7.0 includes htpasswd', async () => {
  const { out } = await run(`
    exec 2> /dev/null; echo key | apt-key add -
    docker run -d --name agent consul consul agent -dev > /dev/null; sleep 2; docker exec agent consul members | grep -c alive
    bridge link | grep -c 'master docker0'
    for tag in 2.7.0 2.7.1 2; do docker run --entrypoint htpasswd registry:$tag -bn me pw | grep -c ^me:; done`);
  expect(out).toBe('OK\n1\n1\n1\n0\n0\n');
});

it("VirtualBox machines share the user's folder, but generic machines don't", async () => {
  const { out } = await run(`
    mkdir -p box; echo shared > box/a; docker-machine create one > /dev/null; docker-machine create -d generic far > /dev/null
    eval $(docker-machine env one); docker swarm init --advertise-addr eth1 > /dev/null
    docker service create -q --name cat --mount type=bind,src=$PWD/box,dst=/x alpine tail -f /x/a > /dev/null; docker service logs --raw cat
    eval $(docker-machine env far); docker run -q -v $PWD/box:/x alpine ls /x`);
  expect(out).toBe('shared\n');
});

it('read -n consumes only the given number of characters, and curl refuses spaces in a URL', async () => {
  const { out } = await run(`
    printf y | { read -n 1 a; echo $? $a; }; printf 'y\\nn\\n' | { read -n 1 a; read -n 1 b; read -n 1 c; echo "$a,$b,$c"; }
    curl -sS 'http://localhost/a b' 2>&1`);
  expect(out).toBe('0 y\ny,,n\ncurl: (3) URL rejected: Malformed input to a URL function\n');
});

it('a node gets the name that a script uses for it in a command over ssh', async () => {
  const { out } = await run(
    `ssh 10.7.0.1 docker swarm init > /dev/null; ssh 10.7.0.1 docker node update --label-add a=b node2`,
    '--no-init',
    '--nodes',
    '1',
  );
  expect(out).toBe('node2\n');
});

it("docker compose push reports each layer, and set -o lists bash's options", async () => {
  const { out } = await run(`
    mkdir -p pushed; cd pushed; echo 'FROM alpine' > Dockerfile; echo 'services: {a: {build: ., image: me/a}, b: {image: redis}}' > compose.yml
    docker compose build &> /dev/null; docker compose push 2>&1 | sed -E 's/[0-9a-f]{12}/ID/' | sort -u; docker compose push -q 2>&1
    set -o | grep -w 'on\\|debug' | xargs`);
  expect(out.replace(/ +$/gm, '')).toBe(
    ' Pushing me/a: ID Preparing\n Pushing me/a: ID Pushed\n b Skipped\nbraceexpand on hashall on interactive-comments on\n',
  );
});

it("Grafana says when an API call isn't simulated, and curl -w prints headers and JSON", async () => {
  const { out } = await run(`docker service create -q -p 3000:3000 grafana/grafana > /dev/null; sleep 10
    curl -s -d '{}' localhost:3000/api/annotations; curl -s localhost:3000/api/health | jq -r .database
    curl -so /dev/null -w '%header{location} %{time_appconnect}\\n' localhost:3000
    curl -so /dev/null -w '%{json}' localhost:3000/login | jq .http_code`);
  expect(out).toMatch(/^The simulation doesn't know this part of the API of Grafana.*\nok\n\/login 0.000000\n200\n$/);
});

it('traceroute reaches another machine, and journalctl -t has no entries for an unknown tag', async () => {
  const { out } = await run('traceroute -n swarm-2 | tail -n +2 | cut -c -18; journalctl -t backup');
  expect(out).toBe(' 1  192.168.99.102\n-- No entries --\n');
});

it("with --tty, /dev/tty is the script's terminal even inside a pipe", async () => {
  const script = `echo 'echo asked > /dev/tty; test -t 0 < /dev/tty; echo $?' | bash 2> /dev/null`;
  expect(await run(script, '--tty')).toMatchObject({ out: '0\n', err: 'asked\n' });
  expect((await run(script)).out).toBe('1\n');
});
