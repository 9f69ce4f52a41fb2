import { expect, it, onTestFinished, vi } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';
import { disk } from './disk';

const { run } = scriptFolder();
const printed = async (script: string) => (await run(script)).out.trimEnd().split('\n');

it('the shell and a container append to one file and lose no line', async () => {
  const lines = await printed(`cat > turns <<'END'
      start() { docker run -d -v $1:/d alpine sh -c "$2" > /dev/null; }
      mkdir -p $1; echo s0 > $1/f; start $1 'for i in 1 2; do sleep 2; echo c$i >> /d/f; done'
      echo s1 >> $1/f; sleep 3; echo s2 >> $1/f; sleep 2; xargs < $1/f
      start $1 'for i in $(seq 20); do echo c >> /d/g; sleep 0.02; done'
      for i in 1 2 3 4; do echo s >> $1/g; docker ps > /dev/null; done; sleep 1; sort $1/g | uniq -c | xargs
END
    bash turns $PWD/d; bash turns /data; ssh swarm-2 bash -s /data < turns`);
  expect(lines).toEqual(Array(3).fill(['s0 s1 c1 s2 c2', '20 c 4 s']).flat());
});

it("cp, install, sed, perl and mv can replace the user's own read-only file", async () => {
  // The permission error is mocked, because root may write any file.
  const spy = vi.spyOn(disk, 'denies').mockImplementation((path, bit) => bit === 2 && disk.stat(path)?.mode === 0o444);
  onTestFinished(() => spy.mockRestore());
  const lines =
    await printed(`all='echo new > n; for how in "cp -f n" "cp -b n" "install -m 644 n" "sed -i s/old/x/" "perl -pi -e s/old/x/" "mv n"
    do rm -f ro; echo old > ro; chmod 444 ro; $how ro; cat ro; stat -c %a ro; done | xargs'
    umask 22; eval "$all"; docker run --rm -u 1000 -w /var/tmp debian bash -c "$all"`);
  expect(lines).toEqual(Array(2).fill('new 644 new 644 new 644 x 444 x 444 new 644'));
});

it('`rm -rf link/` removes nothing, and fallocate uses no space on the real disk', async () => {
  const lines = await printed(`mkdir kept; touch kept/f; ln -s kept cur; rm -rf cur/; echo $?; ls -d cur kept/f
    fallocate -l 100M big; sudo fallocate -l 2G /swapfile; stat -c %s big /swapfile`);
  expect(lines).toEqual(['1', 'cur', 'kept/f', '0', '2147483648']);
});
