import type { Service } from '../../api';
import { table } from '../testing/table';
import { loadServices } from '../updates/testing/deployment';
import { sharedContents } from './shared-contents';
import { withVersion } from './testing/versions';

function client(stack: string, SecretName = 'shop_key'): Service {
  const Labels = { 'com.docker.stack.namespace': stack };
  const Spec = { Name: `${stack}_web`, Labels, TaskTemplate: { ContainerSpec: { Secrets: [{ SecretName }] } } };
  return { Spec } as unknown as Service;
}

const withKey = (key: object) => loadServices({ web: { image: 'nginx', secrets: ['key'] } }, { secrets: { key } });
const beside = (key: object) => ({ deployedStacks: new Map([['blog', withKey(key).config]]) });

export const tables = [
  table(
    withVersion(sharedContents),
    [
      'another stack mounts the edited secret',
      { version: { name: 'shop_key_v2', replaces: 'shop_key' }, givenCluster: { services: [client('blog')] } },
      /^harm: .*blog_web would keep the old ones/,
    ],
    ['the file is unchanged', { version: { replaces: undefined } }],
    ['it gets no version', { version: { name: 'shop_key' } }],
    ['the other stack mounts another secret', { givenCluster: { services: [client('blog', 'blog_key')] } }],
    ['it has the new version', { givenCluster: { services: [client('blog', 'shop_key_v2')] } }],
    ['the service goes', { removed: [client('blog')] }],
    [
      'the service is the stack’s own',
      { givenCluster: { services: [client('shop')] }, loaded: withKey({ file: 'k' }) },
    ],
    ['the run deploys the other stack as it is', beside({ external: true, name: 'shop_key' }), 'blog_web'],
    ['the other stack has the file too', beside({ file: 'k', name: 'shop_key' })],
    ['the other stack changes to another secret', beside({ external: true, name: 'new_key' })],
  ),
];
