import { t } from '../../views/model/l10n';

export interface Example {
  /** The example's ID, which is also its stack's name. */
  readonly id: string;
  /** The stack file's path in `examples/`. */
  readonly file: string;
  readonly title: () => string;
  readonly teaches: () => string;
  readonly scale: { readonly service: string; readonly replicas: number };
  readonly update: { readonly service: string; readonly image: string };
  /** The server that *Break a connection* takes off a network. */
  readonly link?: { readonly server: string; readonly network: string };
}

/** The bundled example stacks. The first is the default. Their ports differ, so that several can run side by side. */
export const examples: readonly Example[] = [
  {
    id: 'demo',
    file: 'talk/stack.yml',
    title: () => t('Web app behind a proxy'),
    teaches: () => t('Five services find each other by name on two networks.'),
    scale: { service: 'go-demo', replicas: 8 },
    update: { service: 'go-demo', image: 'vfarcic/go-demo:1.1' },
    link: { server: 'go-demo-db', network: 'go-demo' },
  },
  {
    id: 'library',
    file: 'scenarios/library-stack.yml',
    title: () => t('Public and private networks'),
    teaches: () => t('Separate networks isolate the database from the public web server.'),
    scale: { service: 'web', replicas: 5 },
    update: { service: 'web', image: 'nginx:1.28' },
  },
  {
    id: 'rollback',
    file: 'scenarios/rollback-stack.yml',
    title: () => t('Update that fails'),
    teaches: () => t('The swarm rolls back a new version that crashes, and the site stays online.'),
    scale: { service: 'web', replicas: 6 },
    update: { service: 'web', image: 'alpine' },
  },
  {
    id: 'blue-green',
    file: 'scenarios/migration-stack.yml',
    title: () => t('Blue-green deployment'),
    teaches: () => t('Two versions run side by side, and a network alias decides which one gets the requests.'),
    scale: { service: 'green', replicas: 4 },
    update: { service: 'green', image: 'vfarcic/go-demo:1.2' },
  },
  {
    id: 'jobs',
    file: 'scenarios/jobs-stack.yml',
    title: () => t('One-time job and long-running service'),
    teaches: () => t('A job runs once to completion, while a service is started again whenever it stops.'),
    scale: { service: 'web', replicas: 4 },
    update: { service: 'web', image: 'nginx:1.28' },
  },
];
