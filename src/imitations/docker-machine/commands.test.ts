// Tests the output and exit codes of docker-machine and multipass that scripts depend on.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

const made = `{ docker-machine create --engine-label env=Test n2; VIRTUALBOX_MEMORY_SIZE=2048 docker-machine create n10; } > /dev/null`;
const launched = '{ multipass launch -n w1 jammy; multipass launch -n m1 -c 2; } > /dev/null';

it.each([
  ['ls -q --filter label=env=test', 'n2\n0'],
  ['ls -q --filter DRIVER=virtualbox', 'n10\nn2\n0'],
  ['ls --filter colour=red', "Unsupported filter key 'colour'\n1"],
  ["inspect -f '{{.Driver.CPU}} {{.Driver.Memory}} {{.HostOptions.EngineOptions.Labels}}' n2", '1 1024 [env=Test]\n0'],
  ["inspect -f '{{.Driver.Memory}}' n10", '2048\n0'],
  ['version n2', '28.5.2\n0'],
  ['env --no-proxy --shell /bin/zsh n2 | grep NO_', 'export NO_PROXY="192.168.99.100"\n0'],
  ['create one two', 'Invalid command line. Found extra arguments [two]\n1'],
  ['rm -y gone 2> /dev/null | wc -l; (exit $PIPESTATUS)', '2\n1'],
  ['rm -y n2 > /dev/null; ls ~/.docker/machine/machines', 'n10\n0'],
  ['stop n2 gone 2> /dev/null; docker-machine status n2', 'Running\n0'],
  ['stop n2 > /dev/null; docker-machine ip n2 n10', '192.168.99.104\nError getting IP address: Host is not running\n1'],
  ['scp /etc/hostname gone: 2> /dev/null; echo $?; docker-machine ls -q | grep -c gone', '1\n0\n1'],
])('docker-machine %s has the expected output and exit code', async (words, expected) => {
  expect((await run(`${made}; { docker-machine ${words}; } 2>&1; echo $?`, '--no-init')).out).toBe(`${expected}\n`);
});

it.each([
  ["list --format csv | cut -d, -f1,5 | grep '^[mw]'", 'm1,Ubuntu 24.04 LTS\nw1,Ubuntu 22.04 LTS\n0'],
  ['exec w1 -- grep ^VERSION_CODENAME /etc/os-release', 'VERSION_CODENAME=jammy\n0'],
  ["info m1 --format yaml | yq '.m1[0].cpu_count'", '2\n0'],
  ['info w1 | sed -n 4p | cut -c1-5; multipass exec w1 nproc', 'IPv4:\n1\n0'],
  ['list --format xml', 'Invalid format type given.\n1'],
  ['exec m1 ls -l 2>&1 | head -1', "Unknown option 'l'.\n0"],
  ['suspend m1; multipass info m1 | grep State', 'State:          Suspended\n0'],
  ['delete --purge', 'Name argument or --all is required\n1'],
  ['launch -n a_b 2> /dev/null', '2'],
  ['transfer -p - m1:a/b/c <<< text; multipass exec m1 cat a/b/c', 'text\n0'],
  ['get local.driver', 'qemu\n0'],
])('multipass %s has the expected output and exit code', async (words, expected) => {
  expect((await run(`${launched}; { multipass ${words}; } 2>&1; echo $?`, '--no-init')).out).toBe(`${expected}\n`);
});

it("docker-machine rm keeps key files that it didn't write", async () => {
  const { out } =
    await run(`export HOME=$PWD/other; keys=$HOME/.docker/machine/machines/m; mkdir -p $keys; echo real > $keys/key.pem
    { docker-machine create m; docker-machine rm -y m; } > /dev/null; ls $keys`);
  expect(out).toBe('key.pem\n');
});
