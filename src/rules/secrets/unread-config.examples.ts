import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

const declared = 'configs: {site: {file: site.conf}}';

export const examples: readonly Example[] = [
  {
    bad: service('configs: [site]') + declared,
    marks: 'site',
    fine: service('configs: [{source: site, target: /etc/nginx/conf.d/site.conf}]') + declared,
    files: { '/stack/site.conf': btoa('server { listen 80; }') },
  },
];
