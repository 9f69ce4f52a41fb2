import { compareSync } from 'bcryptjs';
import { describe, expect, it } from 'vitest';
import { openssl } from '../../imitations/shell-tools/openssl';
import type { HostProgram } from '../host-process';
import { passTurns, runScript, testMachine } from './testing/testbed';

const upper: HostProgram = async ({ stdin, stdout }) => {
  for (;;) {
    const bytes = await stdin.read();
    if (!bytes) return 0;
    stdout.write(new TextDecoder().decode(bytes).toUpperCase());
  }
};
const endless: HostProgram = async ({ stdout, signal, clock }) => {
  while (!signal.aborted) {
    stdout.write('tick\n');
    await clock.sleep(1_000, signal);
  }
  stdout.write('stopped\n');
  return 130;
};
const stubborn: HostProgram = () => new Promise(() => {});
const fails: HostProgram = () => Promise.reject(new Error('it broke'));
const where: HostProgram = async ({ args, env, cwd, stdout, files }) => {
  stdout.write(`${args.join('|')} ${env.X} ${cwd} ${(await files.list(cwd)).join()}\n`);
  return 7;
};
/** Writes a three-byte character in two chunks, and a byte that is invalid UTF-8. */
const pieces: HostProgram = async ({ stdout }) => {
  stdout.write(Uint8Array.of(0xe4, 0xb8));
  stdout.write(Uint8Array.of(0xad, 0xff));
  return 0;
};
const machine = () => testMachine({ programs: { upper, endless, stubborn, fails, where, pieces, openssl } });

describe("the simulated shell on the user's machine", () => {
  it('the shell runs async host programs in pipes, substitutions and loops', async () => {
    expect(await runScript(machine(), 'for i in a b; do echo $i | upper; done; echo "<$(echo c | upper)>"')).toEqual({
      code: 0,
      out: 'A\nB\n<C>\n',
      err: '',
    });
  });

  it('host programs get their arguments, exported variables and folder, and return an exit code', async () => {
    const script = 'export X=1; mkdir -p a; cd a; touch f; where "b c" d || echo $?';
    expect((await runScript(machine(), script)).out).toBe('b c|d 1 /home/me/a f\n7\n');
  });

  it("the machine's shell handles more words and lines than a container's shell allows", async () => {
    const script =
      'for i in $(seq 30000); do :; done; echo $i; seq 210000 | grep -c 7; seq 700000 | grep 99 | wc -l; x=$(seq 700000); echo "$x" | wc -l';
    expect(await runScript(machine(), script)).toEqual({ code: 0, out: '30000\n85341\n25837\n700000\n', err: '' });
  });

  it('openssl passwd and htpasswd compute the same hashes as the real tools', async () => {
    const script =
      'cd -- /tmp; openssl passwd -apr1 -salt abcdefgh secret; echo secret | openssl passwd -1 -salt abcdefgh -stdin; htpasswd -nbB me secret; pwd';
    const { out } = await runScript(machine(), script);
    // The first two hashes are the output of the real openssl 3.
    const known = '$apr1$abcdefgh$h9FWgUz3n9YxylKLlR5SQ/\n$1$abcdefgh$cHJi5PXp/ki/ktXzqlk6I1\nme:';
    expect(out.slice(0, known.length)).toBe(known);
    const [, hash = ''] = /^me:(\$2y\$05\$\S{53})\n\n\/tmp\n$/m.exec(out) ?? [];
    expect(compareSync('secret', hash)).toBe(true);
  });

  it('printf and echo -e decode UTF-8 characters from hexadecimal and octal escapes', async () => {
    const script = String.raw`printf '\xe2\x9c\x93\303\266'; echo -e '\xe2\x9c\x93'; printf '\377' | wc -c`;
    expect((await runScript(machine(), script)).out).toBe('✓ö✓\n1\n');
  });

  it('the shell explains why a script with CRLF line endings or in UTF-16 fails', async () => {
    const crlf = await runScript(machine(), String.raw`printf 'echo a\r\n' > a.sh; bash a.sh`);
    expect(crlf).toMatchObject({ out: 'a\r\n', err: expect.stringContaining('save it with LF') });
    const wide = await runScript(machine(), String.raw`printf 'e\0c\0' > a.sh; bash a.sh; echo $?`);
    expect(wide).toMatchObject({ out: '126\n', err: expect.stringContaining('cannot execute binary file') });
  });

  it('grep and sed process lines as they arrive from an endless program', async () => {
    expect(await runScript(machine(), 'endless | grep tick | sed s/t/T/ | head -n 2')).toMatchObject({
      code: 0,
      out: 'Tick\nTick\n',
    });
  });

  it('a host program stops when the reader of its pipe exits', async () => {
    expect(await runScript(machine(), 'endless | head -n 2')).toEqual({ code: 0, out: 'tick\ntick\n', err: '' });
  });

  it('Ctrl-C lets a program clean up, and a second Ctrl-C ends one that ignores the first', async () => {
    const stopped = await runScript(machine(), 'endless', {
      during: (shell) => passTurns(10).then(() => shell.typed(2)),
    });
    expect(stopped).toMatchObject({ code: 130, out: expect.stringMatching(/^(tick\n)+stopped\n$/) });
    const ended = await runScript(machine(), 'stubborn', {
      during: (shell) => {
        shell.typed(2);
        return passTurns(10).then(() => shell.typed(2));
      },
    });
    expect(ended.code).toBe(130);
  });

  it("the shell reports a program's exception or an unknown command, and continues", async () => {
    expect(await runScript(machine(), 'fails; echo $?; nothere; echo $?; gerp x')).toEqual({
      code: 127,
      out: '1\n127\n',
      err: 'fails: it broke\nbash: line 1: nothere: command not found\nbash: line 1: gerp: command not found\n',
    });
  });

  it('redirection and cat preserve bytes that are invalid UTF-8', async () => {
    const own = machine();
    await runScript(own, 'pieces > f; cat f f > g');
    expect(own.files.read('/home/me/g')).toBe('中\udcff中\udcff');
  });

  it('a busy shell loop yields to the event loop, so Ctrl-C can end it', async () => {
    const outcome = await runScript(machine(), 'while :; do :; done', {
      during: (shell) => passTurns(5).then(() => shell.typed(2)),
    });
    expect(outcome.code).toBe(130);
  });

  it('grep -r and find over many files yield to the event loop', async () => {
    const { timers, ...others } = machine();
    // Each read of this clock advances it by a millisecond, however fast the machine is.
    let [now, turns] = [0, 0];
    const schedule: typeof timers.schedule = (...given) => {
      turns++;
      return timers.schedule(...given);
    };
    const own = { ...others, timers: { ...timers, now: () => (now += 1_000), schedule } };
    for (let index = 0; index < 400; index++) own.files.write(`/home/me/f${index}`, `${'text\n'.repeat(20)}${index}\n`);
    // Run grep once first, so that loading its library isn't counted.
    await runScript(own, 'grep x /dev/null');
    turns = 0;
    const { out } = await runScript(own, 'grep -rl 399 . ; find . -name "f39*" | wc -l');
    expect(out).toBe('./f399\n11\n');
    expect(turns).toBeGreaterThan(10);
  });

  it("sudo and openssl rand work as Docker's documentation uses them", async () => {
    const script =
      'openssl rand -base64 20 | sudo -E upper | wc -c; openssl rand -hex 40; openssl rand -base64 60; openssl x';
    const { out, err } = await runScript(machine(), script);
    expect(out).toMatch(/^29\n[0-9a-f]{80}\n[\w+/]{64}\n[\w+/]{16}\n$/);
    expect(err).toContain("x isn't simulated");
  });

  it('openssl signs a certificate with a CA and prints its subject, issuer and serial number', async () => {
    const script = [
      'cd /tmp; openssl req -x509 -newkey rsa:1024 -nodes -keyout ca.key -out ca.crt -subj /O=Acme/CN=ca',
      'openssl req -new -newkey rsa:1024 -nodes -keyout web.key -out web.csr -subj /CN=web',
      'printf "subjectAltName=DNS:web,IP:10.0.0.1" > web.cnf',
      'openssl x509 -req -in web.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out web.crt -extfile web.cnf -days 9',
      'openssl x509 -in web.crt -noout -subject -issuer',
      'openssl x509 -in web.crt -noout -serial | grep -cf ca.srl',
    ];
    const { out } = await runScript(machine(), script.join('\n'));
    expect(out).toBe('subject=CN = web\nissuer=O = Acme, CN = ca\n1\n');
  });

  it('the shell runs shell and Python scripts, but refuses binaries and Ruby scripts', async () => {
    const own = machine();
    own.files.write('/home/me/tool', '\x7fELF...');
    own.files.write('/home/me/x.py', '#!/usr/bin/env python3\nprint(1)\n');
    own.files.write('/home/me/x.rb', '#!/usr/bin/env ruby\nputs 1\n');
    own.files.write('/home/me/x.sh', '#!/bin/sh\necho "sh $1"\n');
    const { out, err } = await runScript(own, 'chmod +x *; ./tool; ./x.py; ./x.rb; ./x.sh 1');
    expect(out).toBe('1\nsh 1\n');
    expect(err).toMatch(/tool: is a program of this machine.*\n.*x.rb: is a script for ruby/);
  });

  it('the shell finds its built-in programs under /bin and /usr/bin, but not at other paths', async () => {
    const own = machine();
    own.files.write('/usr/local/bin/ls', '#!/bin/sh\necho "own $1"\n');
    own.files.change('/usr/local/bin/ls', { mode: 0o755 });
    const script = [
      '[ -x "$(command -v docker)" ] && command -v docker',
      '/usr/bin/env bash -c "/bin/echo $(/usr/bin/basename /a/b)"',
      '/usr/local/bin/ls 1; /bin/ls /usr/local/bin; /other/ls; /usr/bin/other',
    ];
    const { out, err } = await runScript(own, script.join('\n'));
    expect(out).toBe('/usr/bin/docker\nb\nown 1\nls\n');
    expect(err).toMatch(/other\/ls: No such file.*\n.*bin\/other: No such file/);
  });
});
