import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { loadStack } from '../compose/load';
import { wantedSpec } from '../convert/wanted-spec';
import { compareStack } from './compare-stack';

const load = (image: string) =>
  loadStack({ files: [{ name: 'a.yml', text: `services: {web: {image: ${image}}}` }], folder: '/', env: {} }).config;

function changesWith(Aliases: string[]) {
  const spec = wantedSpec('web', load('nginx'), 'shop');
  const Networks = spec.TaskTemplate.Networks?.map((attachment) => ({ ...attachment, Aliases }));
  const services = [{ Spec: { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } } } as Service];
  return compareStack({ services }, load('caddy'), 'shop').flatMap(({ fields }) => fields.slice(1));
}

it('shows that a service has lost its short name as an alias, also beside another change', () => {
  expect(changesWith([])).toEqual([{ path: ['networks', 'default', 'aliases'], new: 'web' }]);
  expect(changesWith(['web'])).toEqual([]);
});
