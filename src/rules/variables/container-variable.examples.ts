import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { containerVariable } from './container-variable';

export const examples: readonly Example[] = [
  {
    bad: service('command: "sh -c \'echo $GREETING\'", environment: {GREETING: hello}'),
    marks: '$GREETING',
    fine: service('command: "sh -c \'echo $$GREETING $SET\'", environment: {GREETING: hello, SET: x}'),
  },
];

const instead = (settings: object) => web({ command: undefined, ...settings });
const doubled = '$$LEVEL';
const noShell = /value itself\.\nNO FIX/;
const withoutShell = (pair: string) => web({ command: ['--level=$LEVEL'], environment: [pair] });

export const tables = [
  table(
    inProject(containerVariable),
    [
      'a shell’s script uses a variable of its service',
      web({ image: 'acme/app:1', command: 'sh -c "run $LEVEL"', environment: { LEVEL: 'debug' } }),
      /^warning at \$LEVEL: .*run \$\$LEVEL/s,
    ],
    ['the deploying shell sets it too', { env: { LEVEL: 'info' } }],
    ['the service doesn’t set it', web({ environment: undefined })],
    ['the script sets it itself', web({ environment: undefined, command: 'sh -c "LEVEL=1; run $LEVEL"' }), doubled],
    ['the service takes it from the deploying shell', web({ environment: { LEVEL: null } }), doubled],
    ['the text has an escape', web({ command: 'sh -c "run $LEVEL\u0007"' }), /two dollar signs.*NO FIX/s],
    ['it is used outside a command', instead({ user: '$LEVEL' })],
    ['it is used in a health check’s interval', instead({ healthcheck: { interval: '$LEVEL' } })],
    ['it is used in a key named test of another setting', instead({ labels: { test: '$LEVEL' } })],
    ['the entrypoint has the script', instead({ entrypoint: 'sh -c "run $LEVEL"' }), doubled],
    [
      'the entrypoint has the shell',
      web({ entrypoint: ['tini', '--', '/bin/bash', '-ec'], command: ['run $LEVEL'] }),
      doubled,
    ],
    ['a health check is a script', instead({ healthcheck: { test: 'probe $LEVEL' } }), doubled],
    ['a health check starts a shell', instead({ healthcheck: { test: ['CMD', 'sh', '-c', 'probe $LEVEL'] } }), doubled],
    [
      'only the command has a shell',
      web({ command: 'sh -c run', healthcheck: { test: ['CMD', 'probe', '$LEVEL'] } }),
      noShell,
    ],
    ['the command has no shell', web({ command: 'run $LEVEL' }), noShell],
    ['-c belongs to another program', web({ command: './start.sh -c $LEVEL' }), noShell],
    ['the shell runs a file', web({ command: 'sh start $LEVEL' }), noShell],
    ['without a shell, the service has only the name', withoutShell('LEVEL')],
    ['without a shell, the service passes the variable on', withoutShell('LEVEL=$LEVEL')],
  ),
];
