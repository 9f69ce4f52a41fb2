import type { Cause } from '../cause';

export const restsOnExample: Cause = {
  code: 'stand-in',
  level: 'doubt',
  connectionResult: 'not checked',
  page: {
    title: 'A failure depends on an example value',
    what: 'The plan made up a file, a folder or a value that it didn’t have. A task fails with this example, or Docker refuses it. The deployment may work with the real one.',
    details: [
      'The plan blames the example if the error mentions it, or if the failing process reads it. If Docker refuses an example value, the whole deployment is "not checked".',
      'A connection that fails with the example value of an unset variable is "not checked". `--variables` reads values from a file.',
      'An example comes from a sample such as `.env.example` in the stack’s folder or above it, unless the sample has only a placeholder. Other examples are made up so that they don’t clash with other stacks. An entry of `environment` without a value stays unset, unless a sample has it or the image needs it to start.',
    ],
    fix: 'Provide the real file or variable, or plan against the running swarm with `--context`.',
  },
};
