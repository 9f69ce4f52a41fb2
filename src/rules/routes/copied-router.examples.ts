import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const router = (name: string, host: string) => `traefik.http.routers.${name}.rule=Host(\`${host}\`)`;

export const examples: readonly Example[] = [
  {
    bad: services(labelled(router('web', 'a')), labelled(router('web', 'b'), 'blog')),
    marks: JSON.stringify(router('web', 'b')),
    fine: services(labelled(router('web', 'a')), labelled(router('blog', 'b'), 'blog')),
  },
];
