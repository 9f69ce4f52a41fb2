import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  ["docker run -q python:3 python -c 'x=9**9**9'", 'million steps'],
  ["jq -n '0|last(recurse(.+1))'", '100,000 turns'],
  ["jq -n '[1]|try until(false;.+.) catch 0'", '20,000,000 steps'],
  [`jq -n '"x"|until(false;.+.)'`, 'characters'],
  [`docker run -q alpine awk 'BEGIN{s="x";while(1)s=s s}'`, 'characters'],
  ["echo a | sed ':a;h;G;ba'", 'characters'],
  // bc continues after an error, so `!` inverts its exit code.
  ["! echo 'x=9;while(1)x*=x' | bc", '100,000 digits'],
])('the runaway command %s fails with a message naming its limit, and the script continues', async (line, limit) => {
  const { out, err } = await run(`${line} || echo failed; jq -n '0|until(.>1100;.+1)'`, '--nodes', '1');
  expect(err).toMatch(new RegExp(`limit of .*${limit}`));
  expect(out).toBe('failed\n1101\n');
});
