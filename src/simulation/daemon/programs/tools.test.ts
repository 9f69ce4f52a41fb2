import { describe, expect, it } from 'vitest';
import { second } from '../../runtime';
import { isSimulated } from '../../unix';
import { containerStats } from '../containers/stats';
import { imageContents } from '../images/contents';
import { exec, run, testNode } from '../testing/node';

/** Starts an Alpine container on a network, and a server beside it. */
function box(image = 'alpine') {
  const { daemon, sim } = testNode();
  run(daemon, 'jwilder/whoami', [], { Hostname: 'me' }, {}, 'who');
  const container = run(daemon, image, ['sleep', '100000'], { Hostname: 'box', Env: ['FOO=bar'] }, {}, 'box');
  sim.runFor(2_000_000);
  const sh = (line: string) => exec(daemon, container, ['sh', '-c', line]);
  return { daemon, sim, container, sh };
}

/** Delay before an exec's command starts, in microseconds. */
const startOfExec = 10_000;

/** Programs that run until a signal ends them. */
const endless = new Set(['yes', 'top', 'watch', 'stress', 'stress-ng']);

describe('the tools of an image', () => {
  it.each(['alpine', 'nginx'])('no simulated tool of the image %s prints "not simulated"', (image) => {
    const { daemon, container } = box(image);
    for (const tool of imageContents(container.image.definition).tools) {
      if (endless.has(tool) || !isSimulated(tool)) continue;
      const { out, err } = exec(daemon, container, [tool]);
      expect([tool, out + err]).toEqual([tool, expect.not.stringContaining('not simulated')]);
    }
  });
});

describe('checksums', () => {
  const bytes = 'printf "\\377\\000\\376" > /tmp/b; cd /tmp; ';

  it.each([
    ['alpine', `${bytes}md5sum b; sha512sum b | cut -c1-16`, '13a18f27d9e54107c1d22c7d67f55018  b\n3a685ac5e124d566\n'],
    ['alpine', `${bytes}sha1sum < b; cksum b`, 'c4bb3f39b74a5f76d41d6c96c227a9685fdaf918  -\n3782909000 3 b\n'],
    [
      'alpine',
      `${bytes}md5sum b > s; md5sum -c s; echo > b; md5sum -c s 2>&1; echo $?`,
      'b: OK\nb: FAILED\nmd5sum: WARNING: 1 of 1 computed checksums did NOT match\n1\n',
    ],
    [
      'nginx',
      `${bytes}md5sum --tag b; md5sum b > s; rm b; md5sum -c s 2>&1; md5sum . 2>&1; md5sum -c /etc/passwd 2>&1`,
      'MD5 (b) = 13a18f27d9e54107c1d22c7d67f55018\nmd5sum: b: No such file or directory\nb: FAILED open or read\n' +
        'md5sum: WARNING: 1 listed file could not be read\nmd5sum: .: Is a directory\n' +
        'md5sum: /etc/passwd: no properly formatted checksum lines found\n',
    ],
  ])('checksum tools hash the raw bytes and print the messages of %s: %s', (image, line, expected) => {
    expect(box(image).sh(line).out).toBe(expected);
  });
});

describe('file tools', () => {
  it.each([
    ['head -c 1m /dev/zero > /z; head -c 100000 /dev/urandom | wc -c; stat -c %s /z', '100000\n1048576\n'],
    [
      'dd if=/dev/zero of=/z bs=1M count=100 status=none; truncate -s 2M /t; wc -c /z /t | tail -1',
      '106954752 total\n',
    ],
    ['ls -d /tmp /etc', '/etc\n/tmp\n'],
    ['cd /tmp; touch b a; ls', 'a\nb\n'],
    ['cd /tmp; touch bb a; ls -C', 'a   bb\n'],
    ['cd /tmp; mkdir d; touch d/x .h; ls -R', '.:\nd\n\n./d:\nx\n'],
    ['cd /tmp; touch .h a; ls -a', '.\n..\n.h\na\n'],
    ['cd /tmp; echo hello > f; ls -l f | cut -c1-43', '-rw-r--r--    1 root     root             6\n'],
    ['ls -ld /tmp | cut -c1-10', 'drwxrwxrwt\n'],
    ['ls /nosuch 2>&1; echo $?', 'ls: /nosuch: No such file or directory\n1\n'],
    ['cd /tmp; echo a b > f; wc f; wc -l < f; wc -w f', '        1         2         4 f\n1\n2 f\n'],
    ['echo a b | wc', '        1         2         4\n'],
    ['wc /nosuch 2>&1', 'wc: /nosuch: No such file or directory\n'],
    ['cd /tmp; echo hello > f; stat -c "%n %s %a %U %F" f', 'f 6 644 root regular file\n'],
    ['cd /tmp; touch f; ln -s f l; stat -c %N f l', "f\n'l' -> 'f'\n"],
    ['stat /nosuch 2>&1; echo $?', "stat: can't stat '/nosuch': No such file or directory\n1\n"],
    ['mkdir /tmp/d; echo x > /tmp/d/f; du /tmp/d; du -sh /tmp/d', '8\t/tmp/d\n8.0K\t/tmp/d\n'],
    ['dd if=/dev/zero of=/tmp/z bs=1k count=4 2>&1; wc -c < /tmp/z', '4+0 records in\n4+0 records out\n4096\n'],
    ['echo a | tee /tmp/t /tmp/u; echo b | tee -a /tmp/t; cat /tmp/t /tmp/u', 'a\nb\na\nb\na\n'],
    ['cd /tmp; echo a > x; echo b > y; head -n1 x y', '==> x <==\na\n\n==> y <==\nb\n'],
    ['seq 5 | tail -n 2; seq 5 | tail -n +4; printf abc | tail -c 1; seq 3 | head -n -1', '4\n5\n4\n5\nc1\n2\n'],
    ['chown 5:6 /tmp; stat -c "%u %g" /tmp', '5 6\n'],
    [
      'touch /tmp/a /tmp/b; cmp /tmp/a /tmp/b && echo same; echo x | hexdump -C',
      'same\n00000000  78 0a                                             |x.|\n00000002\n',
    ],
    [
      'printf "#!/bin/sh\\necho \\$0 \\$1\\n" > /usr/bin/hi; chmod +x /usr/bin/hi; hi a; which hi; command -v hi; PATH=/bin; hi',
      '/usr/bin/hi a\n/usr/bin/hi\n/usr/bin/hi\n',
    ],
    [
      'apk add openssl >/dev/null; cd /tmp; openssl req -x509 -newkey rsa:4096 -nodes -keyout k -out c -subj /CN=a; head -n1 k c',
      '==> k <==\n-----BEGIN PRIVATE KEY-----\n\n==> c <==\n-----BEGIN CERTIFICATE-----\n',
    ],
    [
      'apk add openssl >/dev/null; openssl x509 -req -in nosuch 2>&1; echo $?',
      `Can't open "nosuch" for reading, No such file or directory\n1\n`,
    ],
    ['echo box | xxd', '00000000: 626f 780a                                box.\n'],
  ])('file tools print the expected output: %s', (line, out) => {
    expect(box().sh(line).out).toBe(out);
  });
});

describe('text and number tools', () => {
  it.each([
    ['yes | head -3', 'y\ny\ny\n'],
    ['yes a b | head -n2', 'a b\na b\n'],
    ['seq 2 2 6; seq -w 8 10; seq -s, 3; seq 3 -1 1; seq 0.5 1 2', '2\n4\n6\n08\n09\n10\n1,2,3\n3\n2\n1\n0.5\n1.5\n'],
    ['echo a b c | xargs -n1 echo x', 'x a\nx b\nx c\n'],
    ['printf "a\\nb\\n" | xargs -I{} echo "<{}>"', '<a>\n<b>\n'],
    ['printf "a\\0b\\0" | xargs -0 echo', 'a b\n'],
    ['printf a,b | xargs -d, echo; echo c | xargs -i echo "<{}>"', 'a b\n<c>\n'],
    [
      'echo a | xargs false; echo $?; echo a | xargs nosuch 2>&1; echo $?',
      '123\nxargs: nosuch: No such file or directory\n127\n',
    ],
    ['echo | xargs echo no; echo | xargs -r echo no', 'no\n'],
    ['expr 1 + 2', '3\n'],
    ['date -d @0 "+%Y-%m-%d %H:%M:%S %j %a"', '1970-01-01 00:00:00 001 Thu\n'],
  ])('text and number tools print the expected output: %s', (line, out) => {
    expect(box().sh(line).out).toBe(out);
  });

  it('sleep accepts fractions of a second', () => {
    const { sh, sim } = box();
    const begun = sim.now;
    expect(sh('sleep 0.5').code).toBe(0);
    expect(sim.now - begun).toBe(500_000 + startOfExec);
  });
});

describe('process tools', () => {
  it('timeout -k kills a command that ignores SIGTERM', () => {
    const { sh } = box();
    expect(sh(`timeout -k 1 1 sh -c 'trap "" TERM; sleep 5; sleep 5; echo survived'; echo $?`).out).toBe('137\n');
  });

  it('timeout ends a slow command with exit code 143, or with the signal given by -s', () => {
    const { sh, sim } = box();
    const begun = sim.now;
    expect(sh('timeout 1 sleep 5; echo $?; timeout -s KILL 1 sleep 5; echo $?; timeout 1 true; echo $?').out).toBe(
      '143\n137\n0\n',
    );
    expect(sim.now - begun).toBe(2_000_000 + startOfExec);
    expect(sh('timeout 1 nosuch')).toMatchObject({
      code: 127,
      err: "timeout: can't execute 'nosuch': No such file or directory\n",
    });
  });

  it.each([
    ['nice -n 5 echo a; setsid echo b; flock -n /tmp/lock echo c; flock /tmp/lock -c "echo d"', 'a\nb\nc\nd\n'],
    [
      'su nobody -s /bin/sh -c "id -un"; su - postgres -c whoami; su nosuch 2>&1',
      'nobody\npostgres\nsu: unknown user nosuch\n',
    ],
    ['setpriv --reuid=5 --clear-groups echo e; chroot / echo f', 'e\nf\n'],
  ])('wrapper programs run their command: %s', (line, out) => {
    expect(box().sh(line).out).toBe(out);
  });

  it("ps, top and pidof show a container's main process and its execs", () => {
    const { sh } = box();
    expect(sh('ps').out).toMatch(
      /^PID {3}USER {5}TIME {2}COMMAND\n {4}1 root {6}0:00 sleep 100000\n +\d+ root {6}0:00 ps\n$/,
    );
    expect(sh('ps -o pid,comm').out).toMatch(/^PID {3}COMMAND\n {4}1 sleep\n/);
    expect(sh('top -b -n1').out).toContain('  PID  PPID USER     STAT   VSZ %VSZ %CPU COMMAND\n    1     0 root     S');
    expect(sh('pidof sleep; killall nosuch 2>&1; env kill -0 1; echo $?; env kill 9999').out).toBe(
      '1\nkillall: nosuch: no process killed\n0\n',
    );
  });

  it('which, id, groups, uname, nproc and tty print the expected output in Alpine', () => {
    const { sh } = box();
    expect(sh('which ls nosuch; echo $?').out).toBe('/bin/ls\n1\n');
    expect(sh('id; id -u; id -un; id nosuch 2>&1').out).toBe(
      'uid=0(root) gid=0(root) groups=0(root),1(bin),2(daemon),3(sys),4(adm),6(disk),10(wheel),11(floppy),20(dialout),26(tape),27(video)\n0\nroot\nid: unknown user nosuch\n',
    );
    expect(sh('groups; groups nobody').out).toBe(
      'root bin daemon sys adm disk wheel floppy dialout tape video\nnobody\n',
    );
    expect(sh('uname; uname -s -n; uname -m').out).toBe('Linux\nLinux box\nx86_64\n');
    expect(sh('nproc').out).toBe('2\n');
    expect(sh('tty; echo $?').out).toBe('not a tty\n1\n');
  });

  it("mount, df and free print a container's mounts, disk space and memory", () => {
    const { sh } = box();
    expect(sh('mount').out).toMatch(/^overlay on \/ type overlay \(rw,relatime,lowerdir=/);
    expect(sh('mount -t devpts').out).toBe(
      'devpts on /dev/pts type devpts (rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666)\n',
    );
    expect(sh('df -h').out).toMatch(/^Filesystem {16}Size {6}Used Available Use% Mounted on\noverlay +\d/);
    expect(sh('df /nosuch').err).toBe("df: /nosuch: can't find mount point\n");
    expect(sh('free').out).toMatch(/^ {14}total {8}used {8}free {6}shared {2}buff\/cache {3}available\nMem: +\d+/);
  });
});

it("stress uses CPU and memory up to its container's limits", () => {
  const { daemon, sim } = testNode({ preload: ['polinux/stress'] });
  const words = (text: string) => ['stress', ...text.split(' ')];
  const busy = run(daemon, 'polinux/stress', words('--cpu 2 --vm 1 --vm-bytes 100M -t 10s'), {}, { NanoCpus: 5e8 });
  const greedy = run(daemon, 'polinux/stress', words('--vm 1 --vm-bytes 150M'), {}, { Memory: 100 * 1024 ** 2 });
  const lines = ({ logs }: typeof busy) => logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  sim.runFor(5 * second);
  const host = { profile: daemon.profile, cpus: 2, memory: 8 * 1024 ** 3 };
  const now = containerStats(busy, sim.now, sim.now - second, host) as {
    cpu_stats: { cpu_usage: { total_usage: number } };
    precpu_stats: { cpu_usage: { total_usage: number } };
    memory_stats: { usage: number };
  };
  const used = now.cpu_stats.cpu_usage.total_usage - now.precpu_stats.cpu_usage.total_usage;
  expect(used / 1e9).toBeCloseTo(0.5, 1);
  expect(now.memory_stats.usage).toBeGreaterThan(100 * 1024 ** 2);
  expect(lines(greedy).at(-1)).toBe('stress: FAIL: [1] (451) failed run completed in 0s');
  expect(greedy.exitCode).toBe(1);
  sim.runFor(6 * second);
  expect(lines(busy)).toEqual([
    'stress: info: [1] dispatching hogs: 2 cpu, 0 io, 1 vm, 0 hdd',
    'stress: info: [1] successful run completed in 10s',
  ]);
});
