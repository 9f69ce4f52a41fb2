import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const inImage = async (image: string, script: string) =>
  (await run(`docker run -q --rm ${image} sh -c '${script}'`)).out;

it('Alpine lacks GNU features that Debian has, such as tar -r and zgrep', async () => {
  const script = `cd /tmp; echo a >f; tar cf t f; tar rf t f; echo $?; gzip f; gunzip f; echo $?; printf "%.1f\n" 1.5G
    command -v zgrep`;
  expect(await inImage('alpine', script)).toBe('1\n1\n0.0\n');
  expect(await inImage('debian', script)).toBe('0\n0\n1.5\n/usr/bin/zgrep\n');
});

it('under set -u, sh continues after an unset variable in a here-document, but not in a redirect', async () => {
  expect(await inImage('alpine', 'set -u; read x <<E\n$NOPE\nE\necho $?; cat >$NOPE; echo never')).toBe('1\n');
});

it("BusyBox's sh runs ERR traps and ignores set -e inside a command substitution", async () => {
  const script = 'echo a >&5; trap "echo err" ERR; false; set -e; x=$(false; echo in); echo $x';
  expect(await inImage('alpine', script)).toBe('err\nin\n');
  expect(await inImage('debian', script)).toBe('');
});

it("BusyBox's date -d parses its compact formats, such as YYMMDDhhmm", async () => {
  const script = 'for d in 2403011030 202403011030.15 2024.03.01-10:30; do date -d $d +%F.%T; done';
  expect(await inImage('alpine', script)).toBe('2024-03-01.10:30:00\n2024-03-01.10:30:15\n2024-03-01.10:30:00\n');
});
