import { configPath, findUnreadConfigs } from '../../stack/checks/contents';
import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const unreadConfig: Cause = {
  code: 'unread-config',
  level: 'harm',
  provenBy: 'server',
  connectionResult: 'not checked',
  inFiles: checkConfigs,
  page: {
    title: 'The service never reads this config',
    what: 'The service starts with its image’s own settings, and nothing in the config has an effect.',
    rule: 'A config without `target` lies at `/NAME`. A program reads only its default paths, the files that its command or its variables name, and the files that those name.',
    details: [
      'Swarmscope reports this only for servers of its catalogue, and only if it can read all their other files. A connection in such a file is not checked.',
    ],
    fix: 'Set the config’s `target` to the path that the process reads, or name the file in the command.',
    example: 'configs:\n  - source: scrape\n    target: /etc/prometheus/prometheus.yml',
  },
};

function checkConfigs({ view: stack, contents }: FileFacts, report: Report): void {
  for (const [name, service] of stack.services) {
    const { paths = [], expected = '' } = findUnreadConfigs(stack, service, contents) ?? {};

    for (const use of service.configs?.filter((one) => paths.includes(configPath(one))) ?? []) {
      const { view, path } = stack.itemOf(name, 'configs', use);
      const message = say(
        '"{0}" never reads this config at {1}, because it takes its settings from {2}. Change the config’s "target", or name the file in the command.',
        name,
        configPath(use),
        expected,
      );
      report.add(view, path, 'harm', message);
    }
  }
}
