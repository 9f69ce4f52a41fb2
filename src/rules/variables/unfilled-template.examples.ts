import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { unfilledTemplate } from './unfilled-template';

export const examples: readonly Example[] = [
  {
    bad: service('command: [ledger, "--name=member{{.Task.Slot}}"]'),
    marks: '{{.Task.Slot}}',
    fine: service('environment: {NAME: "member{{.Task.Slot}}"}'),
  },
];

const slot = 'member{{.Task.Slot}}';
const member = (settings: object) => ({ stack: { services: { member: { command: undefined, ...settings } } } });

export const tables = [
  table(
    inFiles(unfilledTemplate),
    [
      'a command has a template of Swarm',
      { stack: { services: { member: { image: 'ledger', command: ['ledger', slot] } } } },
      /^warning at \{\{.Task.Slot\}\}.*"command"/,
    ],
    ['it is in a variable', member({ environment: { NAME: slot } })],
    ['it is in the host name', member({ hostname: slot })],
    ['it is in a health check', member({ healthcheck: { test: `ping ${slot}` } }), '"healthcheck"'],
    ['it is in an alias', member({ networks: { default: { aliases: [slot] } } }), '"networks"'],
    ['it is in a label', member({ deploy: { labels: { name: slot, format: 'json' } } }), '"deploy.labels"'],
    ['the label is a template', member({ labels: { 'name.template': slot } })],
    ['the command calls docker', member({ command: ['docker', 'service', 'create', '--hostname', slot, 'x'] })],
    ['a script compares a variable with it', member({ command: ['sh', '-c', '[ "$$ID" = "{{.Node.ID}}" ]'] })],
    ['the template is not Swarm’s', member({ command: ['ledger', '{{.Name}}'] })],
  ),
  table(
    inFiles(unfilledTemplate),
    [
      'a config has a template of Swarm',
      { stack: { services: { a: { image: 'a' } }, configs: { main: { file: 'a.ini' } } }, files: { 'a.ini': slot } },
      'template_driver',
    ],
    ['it has the driver', { stack: { configs: { main: { template_driver: 'golang' } } } }],
    ['the template is in a comment', { files: { 'a.ini': `# ${slot}` } }],
    ['the file calls docker', { files: { 'a.ini': `docker run ${slot}` } }],
    ['the file is a template', { stack: { configs: { main: { file: 'a.tmpl' } } }, files: { 'a.tmpl': slot } }],
  ),
];
