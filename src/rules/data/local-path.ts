import type { Cause } from '../cause';

export const localPath: Cause = {
  code: 'local-path',
  isAboutNodeData: true,
  page: {
    title: 'The mounted path exists only on the machine that you deploy from',
    what: 'Other nodes reject the task: "bind source path does not exist".',
    rule: 'docker stack deploy makes a relative path absolute, and copies nothing. Each node looks for that path on its own disk.',
    fix: 'Mount a Docker config if the service only reads the file, or a volume if the folder is a cache. Or constrain the service to the node that has the path.',
    example:
      'services:\n  web:\n    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]\nconfigs:\n  site: {file: ./site.conf}',
  },
};
