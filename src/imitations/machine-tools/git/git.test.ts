import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { contentOf } from '../../../formats/octets';
import { runScript, testMachine } from '../../../terminal/shell/testing/testbed';

const [first, second] = ['1'.repeat(40), '2'.repeat(40)];

const tracked = { 'docker-stack.yml': 'services: {}\n', 'sub/run.sh': 'pwd\n', 'sub/twelve-12.sh': '' };

/** Builds a git index: a header, then one entry per path with its mode, its hash, and its length in the flags. */
function indexOf(files: Readonly<Record<string, string>>): string {
  const entries = Object.entries(files).flatMap(([path, text]) => {
    const length = Math.floor((62 + path.length) / 8 + 1) * 8;
    const entry = Buffer.alloc(length);
    entry.writeUInt32BE(0o100644, 24);
    createHash('sha1').update(`blob ${text.length}\0${text}`).digest().copy(entry, 40);
    entry.writeUInt16BE(path.length, 60);
    entry.write(path, 62);
    return [entry];
  });
  const header = Buffer.from('DIRC\0\0\0\x02\0\0\0\0', 'latin1');
  header.writeUInt32BE(entries.length, 8);
  return contentOf(Buffer.concat([header, ...entries, Buffer.alloc(20, 0xfe)]));
}

function machineWithRepository() {
  const machine = testMachine();
  const files: Readonly<Record<string, string>> = {
    '.git/HEAD': 'ref: refs/heads/main\n',
    '.git/config': '[core]\n\tbare = false\n[remote "origin"]\n\turl = git@github.com:One/shop.git\n',
    '.git/packed-refs': `# pack-refs with: peeled fully-peeled sorted\n${first} refs/heads/main\n${first} refs/tags/v1\n^${second}\n`,
    '.git/refs/heads/main': `${second}\n`,
    '.git/index': indexOf(tracked),
    ...tracked,
    untracked: 'x',
  };
  for (const [path, text] of Object.entries(files)) {
    const folder = `/home/me/shop/${path}`.replace(/\/[^/]*$/, '');
    if (!machine.files.isFolder(folder)) machine.files.makeFolder(folder);
    machine.files.write(`/home/me/shop/${path}`, text);
  }
  machine.files.change('/home/me/shop/sub/run.sh', { mode: 0o755 });
  return machine;
}

it('git answers the common queries of deployment scripts, such as rev-parse, branch and describe', async () => {
  const { out, err } = await runScript(
    machineWithRepository(),
    `cd shop/sub; git rev-parse --short HEAD; git rev-parse --abbrev-ref HEAD; git branch --show-current; git rev-parse v1
    git -C .. rev-parse --show-toplevel; git config --get remote.origin.url; git describe --tags; git pull origin main; git fetch -q
    git checkout main; git rev-parse none 2> /dev/null || echo $?; cd /tmp; git pull || echo $?`,
  );
  expect(out).toBe(
    `2222222\nmain\nmain\n${second}\n/home/me/shop\ngit@github.com:One/shop.git\nv1\nAlready up to date.\n128\n128\n`,
  );
  expect(err).toBe("Already on 'main'\nfatal: not a git repository (or any of the parent directories): .git\n");
});

it('git prints the commit hash and dirty state that scripts use as image tags', async () => {
  const { out } = await runScript(
    machineWithRepository(),
    `cd shop; git log -1 --format=%h; git show -s --pretty=format:v-%h; echo; git diff --quiet HEAD && echo clean
    echo a >> sub/run.sh; git diff --quiet HEAD -- docker-stack.yml && echo clean; git diff --quiet HEAD || echo changed
    git diff --name-only; git describe --tags --dirty`,
  );
  expect(out).toBe('2222222\nv-2222222\nclean\nclean\nchanged\nsub/run.sh\nv1-dirty\n');
});

it('git clones the repository that the script is in, without untracked files', async () => {
  const { out, err } = await runScript(
    machineWithRepository(),
    `cd shop; git clone -b main --depth 1 https://github.com/Fork/Shop.git && cd Shop && find . -type f -not -path './.git/*' | sort
    sub/run.sh; git rev-parse --short main; git pull; cd ..
    git clone https://github.com/one/Shop/; git clone https://github.com/one/other || echo $?`,
  );
  expect(out).toBe(
    './docker-stack.yml\n./sub/run.sh\n./sub/twelve-12.sh\n/home/me/shop/Shop\n2222222\nAlready up to date.\n1\n',
  );
  expect(err).toBe(
    "Cloning into 'Shop'...\nfatal: destination path 'Shop' already exists and is not an empty directory.\n" +
      "git: this shell doesn't reach the real network and starts no programs: " +
      'run "git clone https://github.com/one/other" in a terminal of your own, in /home/me/shop\n',
  );
});

it("git clones the shell's starting repository from any other folder", async () => {
  const { out } = await runScript(
    machineWithRepository(),
    'mkdir /srv; cd /srv; git clone -q https://github.com/one/shop.git . && ls',
    { cwd: '/home/me/shop' },
  );
  expect(out).toBe('docker-stack.yml\nsub\n');
});

it('git reset and git stash succeed only if they have nothing to change', async () => {
  const line = 'git stash; git reset --hard main; git submodule update --init';
  const { out } = await runScript(machineWithRepository(), `cd shop; ${line}; echo a >> sub/run.sh; ${line}`);
  expect(out).toBe('No local changes to save\nHEAD is now at 2222222\n');
});
