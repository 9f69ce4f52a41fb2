import type { Cause } from '../cause';

export const lostInMerge: Cause = {
  code: 'lost-in-merge',
  isAboutFile: true,
  page: {
    title: 'Merging the stack files drops a setting',
    what: 'Docker deploys the stack without the setting, and prints no message. `docker stack config` shows the result of the merge.',
    rule: 'Docker merges a service that appears in several files. It keeps only one port for each published port number, whatever its protocol, and only one secret or config for each source. It ignores empty values, `false` and most zeros in the later file, and it appends one health check command to the other. A later declaration of a network, volume, secret or config replaces the whole earlier one.',
    fix: 'Move the setting to the last stack file that defines the service, or repeat it in that file.',
  },
};
