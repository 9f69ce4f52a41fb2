import { say } from '../../stack/checks/file-problem';
import { replacementFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const updateStopsAll: Cause = {
  code: 'update-stops-all',
  inFiles: checkParallelism,
  page: {
    title: 'An update stops all tasks at the same time',
    what: 'The service does not answer until the new tasks run.',
    rule: '`parallelism` is the number of tasks that Docker replaces at the same time; 0 means all of them. Without `start-first`, each task stops before the new one starts.',
    fix: 'Replace fewer tasks at the same time, or use `order: start-first`.',
    example: 'update_config:\n  parallelism: 1\n  order: start-first',
  },
};

/** Reports updates that stop all tasks at once, so that the service is down until the new tasks run. */
function checkParallelism({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    const update = service.deploy?.update_config;
    const replicas = view.replicasOf(service);
    const at = update?.parallelism ?? 1;
    if (!update || update.order === 'start-first' || replicas === 0 || replicas === 1) continue;
    if (at !== 0 && (replicas === undefined || at < replicas)) continue;

    const path = ['services', name, 'deploy', 'update_config', 'parallelism'];
    const fixes = [replacementFix(view, path, say('Update one task at a time'), 1)];
    const message =
      replicas === undefined
        ? say(
            'An update stops "{0}" on all nodes at the same time. The service doesn’t answer until the new tasks run.',
            name,
          )
        : say(
            'An update stops all {0} tasks of "{1}" at the same time. The service doesn’t answer until the new tasks run.',
            replicas,
            name,
          );
    report.add(view, path, 'warning', message, { fixes });
  }
}
