import type { Cause } from '../cause';

export const undeclaredObject: Cause = {
  code: 'undeclared',
  errorTexts: [/undefined (?:network|volume|secret|config) /i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'The file uses an object that it does not declare',
    what: 'docker stack deploy stops before it creates any service. It doesn’t remove the networks, secrets and configs that it has already created.',
    rule: 'Each network, volume, secret and config that a service uses must also be declared at the top level of the file.',
    fix: 'Declare the object at the top level of the file, with `external: true` if it exists outside this stack.',
    example: 'networks:\n  front:\n  shared: {external: true}',
  },
};
