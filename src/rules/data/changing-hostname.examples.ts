import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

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
