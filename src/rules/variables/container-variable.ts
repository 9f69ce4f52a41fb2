import type { Cause } from '../cause';

export const containerVariable: Cause = {
  code: 'container-variable',
  page: {
    title: 'Docker substitutes a variable during deployment, before the container can read it',
    what: 'Docker replaces the variable in the command with an empty string, although the service’s `environment` sets it.',
    rule: 'docker stack deploy replaces variables before anything starts, with values from its own environment. It doesn’t look at `environment` of the service.',
    fix: 'If a shell runs the command, write two dollar signs, so that it reads the variable. Otherwise write the value itself.',
    example: 'command: sh -c "echo $$GREETING"\nenvironment: {GREETING: hello}',
  },
};
