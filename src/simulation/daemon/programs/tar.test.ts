import { expect, it } from 'vitest';
import { exec, run, testNode } from '../testing/node';

const { daemon, sim } = testNode();
const container = run(daemon, 'alpine', ['sleep', '100000'], {}, { Binds: ['data:/data'] }, 'box');
sim.runFor(2_000_000);
const sh = (line: string) => exec(daemon, container, ['sh', '-c', line]);

it("tar backs up and restores a volume, as Docker's documentation describes", () => {
  const { out, err } = sh(
    'mkdir /data/d; echo one > /data/a; cp /etc/passwd /data/d/b; md5sum /data/d/b > /tmp/sum; ' +
      'tar czvf /tmp/data.tgz /data; rm -r /data/*; tar xzf /tmp/data.tgz -C /; cat /data/a; md5sum -c /tmp/sum',
  );
  expect(out).toBe('data/\ndata/a\ndata/d/\ndata/d/b\none\n/data/d/b: OK\n');
  expect(err).toBe("tar: removing leading '/' from member names\n");
});

it.each([
  [
    'cd /data; tar cf - a d | tar tv | cut -c1-31',
    '-rw-r--r-- root/root         4 \ndrwxr-xr-x root/root         0 \n-rw-r--r-- root/root       365 \n',
  ],
  ['cd /data; tar cf /tmp/x.tar -C / data; tar xOf /tmp/x.tar data/a; tar tf /tmp/x.tar data/a', 'one\ndata/a\n'],
  ['mkdir /tmp/to; tar czf - -C /data . | tar xz --strip-components=1 -C /tmp/to; cat /tmp/to/a', 'one\n'],
  ['cd /tmp; tar xf nosuch', "tar: can't open 'nosuch': No such file or directory\n"],
  [
    'cd /data; tar cf /tmp/y.tar nosuch',
    'tar: nosuch: No such file or directory\ntar: error exit delayed from previous errors\n',
  ],
  ['tar tf /data/a', 'tar: short read\n'],
  ['cd /tmp; cp /data/a .; gzip a; ls a*; gunzip -c a.gz; zcat a.gz; gunzip a.gz; ls a*', 'a.gz\none\none\na\n'],
  ['cat /data/a | gzip | gunzip; gunzip /data/a', 'one\ngunzip: /data/a: unknown suffix - ignored\n'],
  ['echo a | zcat', 'zcat: invalid magic\n'],
])('tar and gzip print the expected output: %s', (line, told) => {
  const { out, err } = sh(line);
  expect(out + err).toBe(told);
});
