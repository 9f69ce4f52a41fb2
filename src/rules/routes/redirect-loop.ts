import type { Cause } from '../cause';

export const redirectLoop: Cause = {
  code: 'redirect-loop',
  errorTexts: [/ERR_TOO_MANY_REDIRECTS|Maximum \(\d+\) redirects followed/],
  connectionResult: 'fails',
  page: {
    title: 'A route redirects in a loop',
    what: 'Each response redirects the client to an address that redirects it again.',
    fix: 'Remove the redirect from the route or the server that handles the target address.',
  },
};
