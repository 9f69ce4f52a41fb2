import type { ShellEffect } from '../on-copy';
import { web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { shellValue } from './shell-value';
import { onSwarm, running } from './testing/deployment';

/** The shell's `name` gives the variable of that name the value `now` in place of `old`. */
function fromShell(kind: 'overFiles' | 'ofSystem', name: string, old: string, now: string, value = now) {
  const field = { path: ['environment', name], old, new: now };
  const effect: ShellEffect = { service: 'shop_web', field, differing: [name] };
  return {
    ...web({ image: 'nginx', environment: [`${name}=${now}`] }),
    env: { [name]: value },
    shellEffects: { overFiles: [], ofSystem: [], [kind]: [effect] },
  };
}

export const tables = [
  table(
    onSwarm(shellValue),
    [
      'the shell overrides a stated credential',
      { ...fromShell('overFiles', 'TOKEN', 'Zq7x', 'local'), cluster: running('TOKEN=Zq7x') },
      /^harm: Your shell overrides .*shop_web environment.TOKEN/,
    ],
    ['the service has the shell’s value', { cluster: running('TOKEN=local') }],
    ['the service is new', { cluster: { services: [] } }, 'overrides'],
    ['a new setting gets what another one has', { cluster: running('OTHER=local') }],
    ['it is no credential', fromShell('overFiles', 'TAG', '1', '3f9a1c7be4d2086655aa10cf3b7e92d4')],
    ['only the host of an address differs', fromShell('overFiles', 'URL', 'pg://a:Zq7x@db', 'pg://a:Zq7x@db2')],
    ['its password differs', fromShell('overFiles', 'URL', 'pg://a:Zq7x@db', 'pg://a:local@db'), 'environment.URL'],
    ['the shell is unknown', { shellEffects: undefined }],
  ),
  table(
    onSwarm(shellValue),
    [
      'the system’s variable replaces a running value',
      {
        ...fromShell('ofSystem', 'HOME', '/home/ann0/a', '/home/ann/a', '/home/ann'),
        cluster: running('HOME=/root/a'),
      },
      /^harm: The value of HOME on this machine/,
    ],
    ['only the rest of the value changes', { cluster: running('HOME=/home/ann/b') }],
    ['nothing changes', { cluster: running('HOME=/home/ann/a') }],
    ['the setting is new', { cluster: running() }],
  ),
  table(
    onSwarm(shellValue),
    [
      'a value gains a carriage return',
      { ...fromShell('overFiles', 'MODE', 'x', 'live\r'), cluster: running('MODE=live') },
      /^harm: .*carriage return: shop_web environment.MODE/,
    ],
    ['it is another value', { cluster: running('MODE=test') }],
  ),
];
