import type { Cause } from '../cause';

export const changingHostname: Cause = {
  code: 'changing-hostname',
  page: {
    title: 'RabbitMQ loses its data whenever its host name changes',
    what: 'RabbitMQ’s queues, messages and users are gone after each update and each crash. The old data stays in the volume, unused.',
    rule: 'RabbitMQ keeps its data in a folder with the name of its node, `rabbit@HOSTNAME`. Without `hostname`, each task has a different host name.',
    fix: 'Set a fixed `hostname`. With several replicas, include `{{.Task.Slot}}` in the host name. If RabbitMQ is already running, export its definitions first, because this fix also changes the host name.',
    example: 'services:\n  queue:\n    image: rabbitmq:4\n    hostname: queue',
  },
};
