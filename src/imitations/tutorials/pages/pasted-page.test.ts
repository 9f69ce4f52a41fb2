import { expect, it } from 'vitest';
import { commandsOf } from '../../../terminal/session/typed-commands';
import { readPasted } from './pasted-page';

const read = (text: string, isReal = false) => readPasted(text, { isReal, hasVariable: (name) => name === 'sudo' });
const commands = (text: string, isReal = false) => read(text, isReal).commands;
const join = 'docker swarm join --token SWMTKN-1-a 10.0.0.1:2377';

it('pasting strips common shell prompts and skips the output between them', () => {
  const prompts = [
    ...['$ ', '  $\u00a0', '$', '% ', '[root@centos ~]# ', 'root@srv1:~# ', 'docker@node1:~$ ', 'node1$ ', 'alpha> '],
    ...['PS C:\\lab> ', '[node1] (local) root@10.0.0.1 ~\n$ ', 'me@pc MINGW64 ~\n$ '],
  ];
  for (const prompt of prompts)
    expect(read(`# List\n${prompt}docker ps\nit's output\n\n${prompt}docker info\n$`), prompt).toMatchObject({
      commands: ['docker ps', 'docker info'],
      notes: [expect.stringMatching(/^1 line has no prompt/)],
    });
});

it('pasting keeps the continuation lines of a command that has a prompt', () => {
  const whole = ['a \\\n  > b', 'cat <<E\n> a\n$ b\n# c\nE', 'for a in b\ndo c\ndone', "echo 'a\nme@b:~$ c'", 'a \\'];
  expect(commands(whole.map((one) => `me@a:~$ ${one}`).join('\nout\n'))).toEqual(whole);
  expect(commands('$ a \\\n> b\n$ cat <<E\n> a\n>\n> E\n> out')).toEqual(['a \\\nb', 'cat <<E\na\n\nE']);
});

it("pasting doesn't run output or comments that look like commands", () => {
  for (const text of [
    `$ docker swarm init\nTo add a worker to this swarm, run the following command:\n\n    ${join}`,
    `$ docker swarm join-token worker | grep join\n${join}`,
    '$ cat clean.sh\ndocker service rm web',
    '$ docker ps -q | xargs echo docker rm\ndocker rm a',
    '$ docker run hello-world\nTry this:\n $ docker run -it ubuntu bash',
    'root@a:~# docker ps\n# docker swarm leave',
  ])
    expect(commands(text), text).toHaveLength(1);
  for (const text of [`# ${join}`, `# docker swarm init\nSwarm initialized: a\n  ${join}`])
    expect(read(text)).toEqual({ commands: [], notes: [expect.stringContaining('without the #')] });
});

it('if only the first pasted command has a prompt, the others run too, except on a real swarm', () => {
  const text = '$ docker network create a\ndocker service create \\\n  nginx\nsleep 1';
  expect(commands(text)).toEqual(commandsOf(text));
  expect(commands(text, true)).toEqual(['docker network create a']);
});

it('pasting stops at the prompt of another machine or of a container', () => {
  for (const [one, other] of [
    ['root@a:~#', 'root@b:~#'],
    ['$', 'docker@b:~$'],
    ['alpha$', 'beta$'],
    ['(node1) $', '(node2) $'],
    ['[a] (local) root@10.0.0.1 ~\n$', '[b] (local) root@10.0.0.2 ~\n$'],
    ['$', '/ #'],
  ]) {
    const { commands, notes } = read(`${one} docker ps\n${other} docker swarm leave\n${one} docker node ls`);
    expect(commands, other).toEqual(['docker ps']);
    expect(notes.join('\n')).toMatch(/^Line \d has the prompt of another .*\n.* leave\n.* node ls\n/);
  }
  expect(read('$ docker exec -it a sh\n/ # ls').notes[1]).toBe('  ls');
  expect(commands('$ ssh b\n$ docker swarm leave')).toEqual(['ssh b']);
  expect(commands('root@0123456789ab:/# rm -r data')).toEqual([]);
  expect(commands('me@a:~$ cd b\nroot@a:/b# ls')).toEqual(['cd b', 'ls']);
});

it('pasting leaves text unchanged if its first command has no prompt', () => {
  for (const text of [
    '# docker ps\ndocker info\n$ ls\nme@a:~$ ls',
    '$sudo docker ps\nls',
    'echo next > docker ps\nls',
    'cat <<E\n$ a\nb\nE',
    '# a remark',
    '',
  ])
    expect(read(text)).toEqual({ commands: commandsOf(text), notes: [] });
});

it('pasting runs a path followed by a comment, and skips indented output after a multi-line command', () => {
  expect(commands('~/deploy.sh # the stack\nls')).toEqual(['~/deploy.sh # the stack', 'ls']);
  expect(commands('$ ls \\\n  -l\n    docker service rm a\n$ pwd')).toEqual(['ls \\\n  -l', 'pwd']);
});
