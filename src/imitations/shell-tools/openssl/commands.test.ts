import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();

it('chattr and openssl passwd print an error or a notice instead of silently succeeding', async () => {
  expect(
    await printed(
      `exec 2>&1; touch f; chattr -R -a none; echo $?; chattr -i f; chattr +i f | grep -c .; openssl passwd -apr1 < /dev/null; echo $?`,
    ),
  ).toBe(
    'chattr: No such file or directory while trying to stat none\n1\n# The simulation keeps no attributes: commands can still change and remove these files\n0\nPassword: \n1\n',
  );
});

it('openssl reads the keys that ssh-keygen writes in PEM', async () => {
  const { out } = await run(`
    for form in PEM PKCS8; do ssh-keygen -q -t rsa -b 2048 -m $form -N '' -f $form.key; head -1 $form.key; openssl rsa -in $form.key -pubout 2> /dev/null | head -1; done`);
  expect(out).toBe(
    '-----BEGIN RSA PRIVATE KEY-----\n-----BEGIN PUBLIC KEY-----\n-----BEGIN PRIVATE KEY-----\n-----BEGIN PUBLIC KEY-----\n',
  );
});

it("openssl passwd needs the same password twice, and ssh warns when stdin isn't a terminal", async () => {
  const { out, err } = await run(`for typed in 'a\\na' 'a\\nb' a; do echo -e $typed | openssl passwd -apr1 | wc -l; done
    echo true | ssh swarm-2; echo true | ssh -T swarm-2`);
  expect(out).toBe('1\n0\n0\n');
  expect(err.match(/Pseudo-terminal will not be allocated/g)).toHaveLength(1);
});

it("openssl x509 shows a node's swarm certificate with its cluster ID, role and node ID", async () => {
  const { out } = await run(`
    show="openssl x509 -in /var/lib/docker/swarm/certificates/swarm-node.crt -noout -subject"
    $show | grep -c "^subject=O = $(docker info -f '{{.Swarm.Cluster.ID}}'), OU = swarm-manager, CN = $(docker info -f '{{.Swarm.NodeID}}')$"
    ssh swarm-2 "$show" | grep -c "OU = swarm-worker, CN = $(docker node inspect -f '{{.ID}}' swarm-2)$"
    ssh swarm-2 "docker swarm leave; $show" 2>&1 | grep -o 'No such file.*'`);
  expect(out).toBe('1\n1\nNo such file or directory\n');
});

it("openssl verify accepts a node's certificate only against the swarm's current root", async () => {
  const { out } = await run(`
    kept=/var/lib/docker/swarm/certificates; check() { openssl verify -CAfile $1 $kept/swarm-node.crt > /dev/null 2>&1; echo $?; }
    docker swarm ca > old; check old; check $kept/swarm-root-ca.crt
    for file in old $kept/swarm-root-ca.crt; do openssl x509 -in $file -noout -fingerprint; done | uniq | wc -l
    openssl ecparam -genkey -name prime256v1 -out key; openssl req -x509 -key key -subj /CN=mine -days 999 -out new
    docker swarm ca --rotate --ca-cert new --ca-key key -q; check old; check new
    docker swarm ca | openssl x509 -noout -subject; openssl x509 -in old -noout -subject; rm old new key`);
  expect(out).toBe('0\n0\n1\n2\n0\nsubject=CN = mine\nsubject=CN = swarm-ca\n');
});
