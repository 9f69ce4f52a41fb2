import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { changingHostname } from './changing-hostname';
import { db } from './testing/files';

const rabbit = (more = '', target = '/var/lib/rabbitmq') =>
  `${services(`mq: {image: "rabbitmq:4", volumes: ["data:${target}"], ${more}}`)}volumes: {data: {}}\n`;

export const examples: readonly Example[] = [
  { bad: rabbit(), marks: '"rabbitmq:4"', fine: rabbit('hostname: mq') },
  { bad: rabbit('deploy: {replicas: 3}'), marks: '"rabbitmq:4"', fine: rabbit('', '/etc/rabbitmq') },
  { bad: rabbit('hostname: "{{.Task.ID}}"'), marks: '"{{.Task.ID}}"', fine: rabbit('hostname: "mq{{.Task.Slot}}"') },
  {
    bad: rabbit('environment: [RABBITMQ_NODENAME=one]'),
    marks: '"rabbitmq:4"',
    fine: rabbit('environment: [RABBITMQ_NODENAME=one@localhost]'),
  },
];

const nodeName = (RABBITMQ_NODENAME: string) => db({ environment: { RABBITMQ_NODENAME } });

export const tables = [
  table(
    inFiles(changingHostname),
    [
      'RabbitMQ has a volume, but no host name',
      db({ image: 'rabbitmq:4', volumes: ['mail:/var/lib/rabbitmq'] }, { volumes: { mail: {} } }),
      /^harm at rabbitmq:4.*hostname: db\n/s,
    ],
    ['the image is another one', db({ image: 'acme/queue' })],
    ['the host name is fixed', db({ hostname: 'queue' })],
    ['the host name has the slot', db({ hostname: 'queue-{{.Task.Slot}}' })],
    [
      'the host name has the task’s ID',
      db({ hostname: 'queue-{{.Task.ID}}' }),
      /^harm at \S*Task\.ID.*hostname: db\n/s,
    ],
    ['the volume is anonymous', db({ volumes: ['/var/lib/rabbitmq'] })],
    ['the volume has only settings', db({ volumes: ['mail:/etc/rabbitmq'] })],
    ['the node’s name has a host', nodeName('rabbit@queue')],
    ['the node’s name has no host', nodeName('rabbit'), 'harm'],
    ['an unset variable has the node’s name', nodeName('$NODE')],
    [
      'a config may name the node',
      db(
        { configs: [{ source: 'names', target: '/etc/rabbitmq/rabbitmq-env.conf' }] },
        { configs: { names: { external: true } } },
      ),
    ],
    ['the service has replicas', db({ deploy: { replicas: 2 } }), 'db-{{.Task.Slot}}'],
    ['the service is global', db({ deploy: { mode: 'global' } }), 'db-{{.Node.ID}}'],
  ),
];
