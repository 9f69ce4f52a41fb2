import type { Cause } from '../cause';

export const sharedData: Cause = {
  code: 'shared-data',
  level: 'doubt',
  mayExplainFailure: true,
  page: {
    title: 'Two tasks write to the same data',
    what: 'If two database servers open the same files, they corrupt the data, or the second server doesn’t start.',
    rule: 'All tasks of a service on a node use the same volume or folder. With `start-first`, the old task still runs when the new task opens the same files.',
    details: [
      'A plan has this doubt if any service that writes to a local volume is updated with `start-first`, or gets another replica. Setting `max_replicas_per_node` to 1 keeps replicas apart.',
    ],
    fix: 'Run one task with `order: stop-first`. If you need several servers, give each one its own service or volume, and let the database replicate its data.',
    example: 'services:\n  db:\n    volumes: [{type: volume, source: "db-{{.Task.Slot}}", target: /var/lib/mysql}]',
  },
};
