import type { Cause } from '../cause';

export const badImage: Cause = {
  code: 'bad-image',
  errorTexts: [/invalid reference format|is not a valid repository\/tag/i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'This is not a valid image name',
    what: 'docker stack deploy refuses the file.',
    rule: 'An image name has the form `registry:port/path:tag`, with the path in lower case.',
    fix: 'Check the image name for capital letters, spaces, or an empty variable.',
  },
};
