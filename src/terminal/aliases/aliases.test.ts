import { expect, it } from 'vitest';
import { findMissingQuietFlag } from './mistake';
import { aliasLine } from './shells';

it.each([
  ['docker rmi $(docker images -a)', 'docker rmi $(docker images -aq)'],
  ['docker rmi $(docker images)', 'docker rmi $(docker images -q)'],
  ['docker rm -f $(docker ps -a --filter name=x)', 'docker rm -f $(docker ps -aq --filter name=x)'],
  ["alias drmai='docker rmi $(docker images -a)'", "alias drmai='docker rmi $(docker images -aq)'"],
  ['docker service rm $(docker service ls)', 'docker service rm $(docker service ls -q)'],
])('TALK-23: the alias check adds the missing -q to %s', (text, right) => {
  expect(findMissingQuietFlag(text)?.right).toBe(right);
});

it.each([
  'docker rmi $(docker images -aq)',
  'docker rmi $(docker images --quiet)',
  'docker rm $(docker ps -a --format "{{.ID}}")',
  'docker images -a',
  'echo $(docker images)',
])('the alias check finds no missing -q in %s', (text) => {
  expect(findMissingQuietFlag(text)).toBeUndefined();
});

it('aliasLine writes an alias in the syntax of bash, fish and PowerShell', () => {
  const text = `docker ps --format '{{.ID}}'`;
  expect(aliasLine('d', text, 'bash')).toBe(`alias d='docker ps --format '\\''{{.ID}}'\\'''`);
  expect(aliasLine('d', text, 'fish')).toBe(`alias d 'docker ps --format \\'{{.ID}}\\''`);
  expect(aliasLine('d', 'docker rmi $(docker images -aq)', 'fish')).toBe(`alias d 'docker rmi (docker images -aq)'`);
  expect(aliasLine('d', 'eval "$(docker-machine env x)"', 'powershell')).toBe(
    'function d { docker-machine env --shell powershell x | Invoke-Expression }',
  );
});

it('aliasLine writes a function instead of an alias only if the command takes arguments', () => {
  expect(aliasLine('d', 'docker logs "$1"', 'zsh')).toBe(
    'unalias d 2>/dev/null || true; function d { docker logs "$1"; }',
  );
  expect(aliasLine('d', 'docker logs "$1"', 'powershell')).toBe('function d { docker logs "$($args[0])" }');
  for (const text of [`docker ps | awk '{print $1}'`, 'awk "{print \\$1}"', 'f() { docker logs "$1"; }; f'])
    expect(aliasLine('d', text, 'bash')).toMatch(/^alias /);
});

it('an argument outside quotes makes a function too', () => {
  const text = 'docker service scale $1=$2';
  expect(aliasLine('d', text, 'bash')).toBe(
    'unalias d 2>/dev/null || true; function d { docker service scale $1=$2; }',
  );
  expect(aliasLine('d', text, 'fish')).toBe('function d; docker service scale "$argv[1]=$argv[2]"; end');
  expect(aliasLine('d', 'docker logs $@ -f', 'powershell')).toBe('function d { docker logs @args -f }');
  for (const plain of ['echo \\$1', 'echo $HOME $?']) expect(aliasLine('d', plain, 'bash')).toMatch(/^alias /);
});
