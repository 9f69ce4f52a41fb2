import type { Cause } from '../cause';

export const noImage: Cause = {
  code: 'no-image',
  errorTexts: [/no image specified|image reference must be provided/i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'The service has no image',
    what: 'docker stack deploy refuses the file. It never builds images: every node pulls the image from a registry.',
    rule: 'Docker ignores `build` and requires `image`.',
    fix: 'Build the image, push it to a registry, and put its full name under `image`.',
  },
};
