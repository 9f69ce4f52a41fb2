import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { cwd, run } = emptyFolder();
const printed = async (script: string) => (await run(script)).out.trimEnd().split('\n');

it("ufw shows each rule's source and destination, and handles numbers, routes and old stored rules", async () => {
  const { out } = await run(`echo '### tuple ### allow 7946/udp from 10.0.0.0/8 # old one' > /etc/ufw/user.rules
    { ufw enable; ufw allow from 10.0.0.2 to 10.0.0.1 proto esp; ufw allow in on eth1 to 10.0.0.1 port 2377 proto tcp
      ufw route allow from 10.0.0.7/24; ufw allow out 53; ufw insert 1 deny from 1.2.3.4; echo y | ufw delete 7; } > /dev/null
    ufw allow from worker 2>&1; ufw status numbered | tr -s ' ' | grep '^\\['`);
  expect(out.split(/ ?\n/)).toEqual([
    ...['ERROR: Bad source address', '[ 1] Anywhere DENY IN 1.2.3.4', '[ 2] 7946/udp ALLOW IN 10.0.0.0/8 # old one'],
    ...['[ 3] 10.0.0.1/esp ALLOW IN 10.0.0.2/esp', '[ 4] 10.0.0.1 2377/tcp on eth1 ALLOW IN Anywhere'],
    ...['[ 5] Anywhere ALLOW FWD 10.0.0.0/24', '[ 6] 53 ALLOW OUT Anywhere (out)', ''],
  ]);
});

it('machines can join a swarm and accept ssh logins at addresses set with netplan', async () => {
  const { out } = await run(`for n in 1 2; do multipass launch -n n$n > /dev/null
      echo "network: {ethernets: {lan: {addresses: [10.13.31.$n/24], nameservers: {addresses: [8.8.8.8]}}}}" |
        multipass exec n$n -- sudo sh -c 'cat > /etc/netplan/10.yaml; netplan apply'; done
    $(ssh n1 docker swarm init --advertise-addr 10.13.31.1 | sed -n 's/^ *docker/ssh 10.13.31.2 docker/p') > /dev/null
    ssh n1 "docker node inspect -f {{.Status.Addr}} n2; hostname -I | cut -d' ' -f2"; multipass networks | grep -c ethernet`);
  expect(out).toBe('10.13.31.2\n10.13.31.1\n1\n');
});

it('an Alpine Vagrant box supports OpenRC commands and engine flags in /etc/conf.d/docker', async () => {
  fs.writeFileSync(`${cwd}/Vagrantfile`, 'Vagrant.configure("2") { |c| c.vm.box = "generic/alpine318" }');
  const lines = await printed(`vagrant up > /dev/null; command -v rc-service; vagrant ssh -c 'set -e; exec 2>&1
    cat /etc/alpine-release; grep -c community /etc/apk/repositories; apk add -q -X http://mirror/edge docker openrc
    addgroup vagrant docker; rc-update add docker boot; rc-update add cgroups > /dev/null
    sed -i "s/OPTS=./&--label a=b/" /etc/conf.d/docker; sudo service docker restart > /dev/null; docker info -f {{.Labels}}
    rc-service -q docker stop; docker ps 2> /dev/null || rc-service docker status || echo $?; rc-status boot | xargs'`);
  expect(lines).toEqual([
    ...['3.18.12', '1', ' * service docker added to runlevel boot', '[a=b]'],
    ...[' * status: stopped', '3', 'Runlevel: boot docker [ stopped ]'],
  ]);
});

it('gpg decrypts passphrase-encrypted messages from itself and GnuPG, and rejects damaged ones', async () => {
  // This message was encrypted by the real GnuPG 2.2.
  fs.writeFileSync(
    `${cwd}/real.asc`,
    `-----BEGIN PGP MESSAGE-----

jA0ECQMC+uawq2P4HgBg0j0BrTglx//krTdnZufMFfKeHdm0CsIG7qRcQY1I3u3T
kygTgxO6QeGO6XWwkKEUiPvZWHsxMt8kLKZhO9lG
=hbad
-----END PGP MESSAGE-----
`,
  );
  const { out, err } = await run(`g='gpg --batch -q --s2k-count 65536'; $g --passphrase pw -d real.asc
    seq 999 > n; echo pw | $g --passphrase-fd 0 -c n; grep -c 998 n.gpg; $g --passphrase-fd 3 -d n.gpg 3<<< pw | cmp - n
    echo é | $g --passphrase pw -ca | $g --passphrase-file <(echo pw) -d
    sed '4s/^..../AAAA/' real.asc | $g --passphrase pw -d
    $g --passphrase pw n.gpg; $g --passphrase no -d real.asc; head -c 99 n.gpg | $g --passphrase pw -d; echo $?`);
  expect(out).toBe('kept kept kept\n0\né\n2\n');
  expect(err).toBe(`gpg: WARNING: encrypted message has been manipulated!
gpg: handle plaintext failed: File exists
gpg: decryption failed: Bad session key
gpg: no valid OpenPGP data found.
`);
});

it('installing an NFS server creates /etc/exports, and hostname -F sets the name from a file', async () => {
  const { out } = await run(`apt-get install -yqq nfs-kernel-server; grep -c . /etc/exports
    printf '# name\\nother\\n' > name; hostname -F name; hostname`);
  expect(out).toBe('2\nother\n');
});

it('firewall-cmd adds a port and lists it after a reload', async () => {
  const { out } = await run(
    'sudo firewall-cmd --add-port=2377/tcp --permanent; firewall-cmd --reload; firewall-cmd --state; firewall-cmd --list-ports',
  );
  expect(out).toBe('success\nsuccess\nrunning\n2377/tcp\n');
});

it("Maven names the archive from the project's finalName, properties and packaging", async () => {
  const { out } = await run(`mkdir -p maven/src/main; cd maven
    echo '<artifactId>a</artifactId><version>\${rev}</version><packaging>war</packaging><properties><rev>2</rev></properties>
      <build><finalName>\${project.artifactId}_\${project.version}</finalName></build>' > pom.xml; mvn package > /dev/null; ls target`);
  expect(out).toBe('a_2.war\n');
});

it('git checkout succeeds for a tag on the current commit and fails for any other tag', async () => {
  const [own, other] = ['a', 'b'].map((digit) => digit.repeat(40));
  const { out } =
    await run(`mkdir -p repo/.git/refs/tags; cd repo; echo ${own} | tee .git/HEAD >.git/refs/tags/2; echo ${other} >.git/refs/tags/1
    for tag in 2 1; do git checkout tags/$tag; echo $?; done`);
  expect(out).toBe('0\n1\n');
});

it('npm runs a script only if the shell has all of its programs', async () => {
  const scripts = { preup: 'echo first', up: 'docker network create', build: 'rm keep && npm run types', types: 'tsc' };
  const { out } = await run(`mkdir p; cd p; touch keep; echo '${JSON.stringify({ scripts })}' > package.json
    npm run up -- own | grep -c '^> \\|^first'; docker network ls --format '{{.Name}}' -f name=own; npm run build; echo $?; ls keep`);
  expect(out).toBe('5\nown\n1\nkeep\n');
});

it('Maven in a container builds a jar that a Dockerfile can then copy', async () => {
  const { out } =
    await run(`mkdir -p m/src/main/java; cd m; echo 'class A { public static void main(String[] a) {} }' > src/main/java/A.java
    echo '<project><artifactId>a</artifactId><version>1</version></project>' > pom.xml; docker run -q -v $PWD:/a -w /a maven:3 mvn package
    printf 'FROM alpine\\nCOPY target/*.jar /a/' > Dockerfile; docker run $(docker build -q .) ls /a`);
  expect(out).toBe('a-1.jar\n');
});

it('make keeps a value\'s space before a comment, and jq reads stdin for "-"', async () => {
  const { out } = await run(`printf 'A=1 # one\\nB= # none\\nall:\\n\\t@echo "[$(A)$(B)]"\\n' > blank.mk
    make -f blank.mk; echo 2 | jq . -`);
  expect(out).toBe('[1 ]\n2\n');
});
