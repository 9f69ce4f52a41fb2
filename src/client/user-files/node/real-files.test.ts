import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { sh } from '../../../program/sh';

const engine = http.createServer((_, response) => response.writeHead(404).end('{"message":"page not found"}'));
let cwd = '';

beforeAll(() => once(engine.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => engine.close().closeAllConnections());
beforeEach(() => {
  cwd = folderWith({});
});
afterEach(() => {
  vi.restoreAllMocks();
});

async function run(script: string): Promise<string> {
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const host = `tcp://127.0.0.1:${(engine.address() as AddressInfo).port}`;
  await sh(['--host', host, '-c', script], { cwd, stdout: write, stderr: write });
  return said;
}

const read = (name: string) => fs.readFileSync(path.join(cwd, name));
const put = (name: string, bytes: Uint8Array) => fs.writeFileSync(path.join(cwd, name), bytes);

it("/dev/urandom returns bytes that don't repeat, in short and long reads", async () => {
  await run(`dd if=/dev/urandom bs=32 count=1 status=none > one; dd if=/dev/urandom bs=32 count=1 status=none > two
    dd if=/dev/urandom of=long bs=1k count=4200 status=none; head -c 300000 /dev/urandom > head`);
  expect(read('one')).toHaveLength(32);
  expect(read('one')).not.toEqual(read('two'));
  expect(gzipSync(read('long')).length).toBeGreaterThan(4_200 * 1_024);
  expect(read('head').subarray(0, 32)).not.toEqual(read('head').subarray(65_536, 65_568));
});

it('$RANDOM and shuf differ between two runs that start at the same time', async () => {
  vi.spyOn(Date, 'now').mockReturnValue(0);
  const script = 'echo $RANDOM$RANDOM$RANDOM; shuf -i 1-30 | xargs';
  const [one, two] = [(await run(script)).split('\n'), (await run(script)).split('\n')];
  expect([one[0] === two[0], one[1] === two[1]]).toEqual([false, false]);
});

it("dd and tr work on the bytes of a real file that isn't valid UTF-8", async () => {
  const bytes = Buffer.concat([Buffer.from('ä\r\uef90'), Buffer.of(0xe9, 0xff)]);
  put('a', bytes);
  await run(`dd if=a of=b bs=1 skip=1 count=3 status=none; tr -d '\\r' < a > c
    printf X | dd of=a bs=1 seek=2 conv=notrunc status=none`);
  expect(read('b')).toEqual(bytes.subarray(1, 4));
  expect([...read('c')]).toEqual([...bytes].toSpliced(2, 1));
  expect([...read('a')]).toEqual([...bytes].with(2, 0x58));
});

it.skipIf(process.platform === 'win32')(
  'new files follow the umask, and backups are as private as their originals',
  async () => {
    expect(
      await run(`(umask 077; echo a | tee a > /dev/null; openssl rand -out b 8; sh -c 'mkdir -p c/d; umask 022; touch e')
      (umask 377; echo a | tee f > /dev/null); sed -i.old s/a/b/ a; perl -pi.pl -e s/b/c/ a; gzip -k a; cp -b e b
      stat -c '%a %n' a* b~ c c/d e f`),
    ).toContain('600 a\n600 a.gz\n600 a.old\n600 a.pl\n600 b~\n700 c\n700 c/d\n644 e\n400 f\n');
  },
);

it('gzip unpacks a file of several members, and reports CRC errors', async () => {
  const [one, two] = [gzipSync('one\n'), gzipSync('two\n')];
  put('parts.gz', Buffer.concat([one, gzipSync(''), two, Buffer.alloc(512)]));
  put('first.gz', Buffer.concat([one.with(-8, one.at(-8)! ^ 1), two]));
  put('last.gz', two.with(-8, two.at(-8)! ^ 1));
  expect(await run('zcat parts.gz; gzip -t first.gz last.gz')).toBe('one\ntwo\ngzip: crc error\ngzip: crc error\n');
});

it('a file or folder that the user may not read fails its command, and the script goes on', async () => {
  await run("mkdir -p app/closed; touch app/closed/data app/open closed; echo 'FROM alpine' > app/Dockerfile");
  // The permission error is mocked, because tests may run as root.
  vi.spyOn(fs, 'accessSync').mockImplementation((place) => {
    if (String(place).endsWith('closed')) throw Object.assign(new Error('denied'), { code: 'EACCES' });
  });
  expect(
    await run(`wc -l < closed; cat closed; [ -r closed ] || echo no; tar cf backup app; echo $?; tar tf backup
      docker secret create key closed`),
  ).toBe(`bash: line 1: closed: Permission denied
cat: closed: Permission denied
no
tar: app/closed: Cannot open: Permission denied
tar: Exiting with failure status due to previous errors
2
app/
app/Dockerfile
app/open
error reading from closed: open closed: permission denied
`);
});

it.skipIf(process.platform !== 'linux')(
  "cp and tar copy links and non-UTF-8 names, and cp doesn't replace a folder with a link",
  async () => {
    expect(
      await run(`mkdir -p from/private to/link; chmod 700 from/private; echo kept > to/link/data; echo mine > to/own
      echo new > from/own; echo latin > "from/$(printf 'caf\\351')"; ln -s own from/link
      cp -rn from/. to; cp -r from/. to 2> /dev/null || cat to/link/data to/caf*; stat -c %a to/private
      cp -rL from plain; [ -L plain/link ] || cat plain/link; mkdir again; tar c from | tar x -C again; diff -r from again/from`),
    ).toBe('kept\nlatin\n700\nnew\n');
  },
);

it('a disk that fills up fails the command that writes to it', async () => {
  const { appendFileSync } = fs;
  vi.spyOn(fs, 'appendFileSync').mockImplementation((place, bytes) => {
    if (Buffer.from(bytes).includes('last')) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    appendFileSync(place, bytes);
  });
  expect(
    await run('echo last | tee a &> /dev/null; echo $?; { echo first; echo last; } 2> /dev/null > b; echo $?'),
  ).toBe('1\n1\n');
});

it('grep and du report the folders and files that the user may not read', async () => {
  await run('mkdir -p app/closed; echo a | tee app/closed/data app/open app/unclosed');
  vi.spyOn(fs, 'accessSync').mockImplementation((place) => {
    if (String(place).endsWith('closed')) throw Object.assign(new Error('denied'), { code: 'EACCES' });
  });
  expect(await run('grep -r a app; echo $?; du -s app > /dev/null; echo $?')).toBe(`grep: app/closed: Permission denied
app/open:a
grep: app/unclosed: Permission denied
2
du: cannot read directory 'app/closed': Permission denied
1
`);
});

it('gzip compresses a pipe while its data arrives, and handles large and empty input', async () => {
  const bytes = randomBytes(400_000);
  put('a', bytes);
  const said = await run(`{ cat a; sleep 0.1; [ -s piped.gz ] && echo early >&2; cat a; } | gzip > piped.gz; gzip a
    gzip < /dev/null > empty.gz; gzip -c a.gz 2> /dev/null > /dev/full; echo $?`);
  expect(said).toBe('early\n1\n');
  expect(gunzipSync(read('piped.gz')).equals(Buffer.concat([bytes, bytes]))).toBe(true);
  expect(gunzipSync(read('a.gz')).equals(bytes)).toBe(true);
  expect(gunzipSync(read('empty.gz'))).toHaveLength(0);
});

it.skipIf(process.platform === 'win32')('tar applies the umask to extracted files, unless -p is given', async () => {
  expect(
    await run(`touch a; chmod 666 a; tar cf all a; umask 077; tar xf all --no-same-permissions; stat -c %a a
      tar xpf all; stat -c %a a`),
  ).toBe('600\n666\n');
});

it.skipIf(process.platform === 'win32')(
  'sed -i never makes a private, read-only file readable to other users, even briefly',
  async () => {
    fs.writeFileSync(path.join(cwd, 'key'), 'old\n', { mode: 0o400 });
    // The permission error is mocked, because tests may run as root.
    vi.spyOn(fs, 'accessSync').mockImplementation((_, bit) => {
      if (bit === fs.constants.W_OK) throw Object.assign(new Error('denied'), { code: 'EACCES' });
    });
    const { writeFileSync } = fs;
    const modes: number[] = [];
    vi.spyOn(fs, 'writeFileSync').mockImplementation((place, bytes) => {
      writeFileSync(place, bytes);
      if (fs.statSync(place as string).size > 0) modes.push(fs.statSync(place as string).mode & 0o777);
    });
    expect(await run('sed -i s/old/new/ key; cat key; stat -c %a key')).toBe('new\n400\n');
    expect(modes).toEqual([0o600]);
  },
);
