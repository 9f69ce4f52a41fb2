import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { lostDollar } from './lost-dollar';

export const examples: readonly Example[] = [
  { bad: service('command: "echo $? $SET"'), marks: '$', fine: service('command: "echo $$? $SET $$$$1"') },
  {
    bad: service('labels: ["users=admin:$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21"]'),
    marks: '$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21',
    fine: service('labels: ["users=admin:$$apr1$$r/k/4P2u$$ymeak2FN1yJW9YQdyLCT21"]'),
  },
  {
    bad: service('labels: ["users=admin:$2y$05$Kx.abcdefghijklmnopqrstu"]'),
    marks: '$2y$05$Kx.abcdefghijklmnopqrstu',
    fine: service('labels: ["users=admin:$$2y$$05$$Kx.abcdefghijklmnopqrstu"]'),
  },
];

const hash = '$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21';
const users = (value: string) => web({ labels: [`users=admin:${value}`] });

export const tables = [
  table(
    inProject(lostDollar),
    [
      'a password hash has single dollar signs',
      web({ image: 'nginx', labels: [`users=admin:${hash}`] }),
      /^harm at \$apr1\S+: .*\(safe\).*admin:\$\$apr1\$\$r\/k\/4P2u\$\$ymeak/s,
    ],
    ['they are doubled', users(hash.replaceAll('$', '$$$$'))],
    ['the text has an escape', users(`${hash} \u0007`), /^harm at "users.*NO FIX/s],
  ),
  table(
    inProject(lostDollar),
    [
      'a script has $? before a variable',
      web({ image: 'shop', command: 'sh -c "echo $? $NAME"' }),
      /^harm at \$: .*echo \$\$\? \$NAME/s,
    ],
    ['the sign is doubled', web({ command: 'sh -c "echo $$? $NAME"' })],
    ['no variable follows, so Docker refuses the file', web({ command: 'sh -c "echo $NAME $?"' })],
    ['the sign may be meant as text', web({ command: 'sh -c "echo 5$ $NAME"' }), 'warning at $'],
    ['no shell runs the command', web({ command: 'echo $? $NAME' }), 'warning at $'],
    ['the text is a label', web({ command: 'sh -c run', labels: { note: '$? $NAME' } }), 'warning at $'],
    ['the text has an escape', web({ command: 'sh -c "echo $? $NAME\u0007"' }), /^harm .*NO FIX/s],
  ),
];
