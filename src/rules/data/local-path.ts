import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listServiceData } from './service-data';

export const localPath: Cause = {
  code: 'local-path',
  level: 'doubt',
  provenBy: 'run',
  isAboutNodeData: true,
  inFiles: checkPaths,
  page: {
    title: 'The mounted path exists only on the machine that you deploy from',
    what: 'Other nodes reject the task: "bind source path does not exist".',
    rule: 'docker stack deploy makes a relative path absolute, and copies nothing. Each node looks for that path on its own disk.',
    details: [
      'A folder with data is reported here if the service is global or may run only on workers. Otherwise it is `local-data`. Nothing shows whether your nodes share the checkout. If they do, silence this code.',
    ],
    fix: 'Mount a Docker config if the service only reads the file, or a volume if the folder is a cache. Or constrain the service to the node that has the path.',
    example:
      'services:\n  web:\n    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]\nconfigs:\n  site: {file: ./site.conf}',
  },
};

/** Reports relative bind mounts that make every node that lacks the path reject the task. */
function checkPaths(facts: FileFacts, report: Report): void {
  for (const { name, missingPaths, nodes, isOnAnyWorker } of listServiceData(facts)) {
    const level = nodes === 'perhaps' && !isOnAnyWorker ? 'note' : facts.isOneNode ? 'warning' : 'harm';

    for (const { view, path, source } of missingPaths) {
      const message = say(
        'The path "{0}" exists only on the machine that you deploy from. Other nodes reject the tasks of "{1}". Use a config or a volume.',
        source,
        name,
      );
      report.add(view, path, level, message);
    }
  }
}
