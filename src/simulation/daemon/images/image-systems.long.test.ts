import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../../program/sh/testing/run';

const { cwd } = scriptFolder();

async function run(page: string): Promise<string> {
  fs.writeFileSync(path.join(cwd, 'page'), page);
  const { out, err } = await runShell(cwd, ['--nodes', '1', 'page']);
  return out + err;
}

it("Python's interactive prompt runs a tutorial's lines, and continues after an exception", async () => {
  const out = await run(`docker run -it python:3 bash
python
for i in [1,
  2]:
    print(f"n{i}")

1/0
"a" * i
exit()
echo back $?
exit
docker run -it python:3
2**8
exit()`);
  expect(out).toMatch(/^\.\.\. \nn1\nn2\n>>> 1\/0\n[^>]*>[^>]*>\nZeroDivisionError.*\n>>> .*\n'aa'\n/m);
  expect(out).toMatch(/^back 0\n.*^256\n/ms);
  const shown =
    '$ docker run -it python:3 bash\nroot@abcdef123456:/# python\n>>> 5+5\n11\nroot@abcdef123456:/# echo $0';
  expect(await run(shown)).toMatch(/^10\n.*^bash\n/ms);
});

it("CentOS, MySQL, Portainer and Elasticsearch images have the real ones' OS, programs and ports", async () => {
  const out = await run(`ifconfig docker0
docker run --network host alpine ip link show docker0
docker run -d --name os centos:7 /usr/sbin/init
docker run -d --name agent portainer/agent
docker run -d --name db acme/mysql
docker run -d --name es -p 9200:9200 elasticsearch:2
docker ps --format '{{.Names}} {{.State}} [{{.Ports}}]'
docker exec db mysqladmin ping
for one in mysql mysql:8.0-debian mysql:5.7 bitnami/mysql; do docker run --entrypoint which $one apt-get; done | wc -l
docker run -it mysql /bin/bash
apt-get update
exit
curl -s localhost:9200
hostname pi_1`);
  expect(out).toMatch(/^docker0: flags=4099<UP,BROADCAST,MULTICAST>.*^3: docker0: <NO-CARRIER/ms);
  expect(out).toContain('agent running []\nos running []\nmysqld is alive\n3\n');
  expect(out).toContain('bash-5.1# apt-get update\nbash: apt-get: command not found\n');
  expect(out).toMatch(/"cluster_uuid" : "[\w-]{22}"/);
  expect(out).toContain('hostname: the specified hostname is invalid');
});
