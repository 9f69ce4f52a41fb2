// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import type { Cause } from '../cause';

export const fixedContents: Cause = {
  code: 'fixed-contents',
  errorTexts: [/only updates to Labels are allowed/i],
  whileRunning: 'settled',
  page: {
    title: 'You can’t change the contents of secrets and configs',
    what: 'The deployment fails with "only updates to Labels are allowed", and services keep the old contents.',
    rule: 'You can’t change a secret or config after you create it. The swarm never shows the contents of secrets, so Swarmscope can’t tell whether your file differs.',
    fix: 'Give the secret or config a new name for each change. Docker then updates the services that use it.',
    example: 'configs:\n  site:\n    name: site-${VERSION}\n    file: ./site.conf',
  },
};
