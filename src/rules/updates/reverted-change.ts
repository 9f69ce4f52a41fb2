import type { Cause } from '../cause';

export const revertedChange: Cause = {
  code: 'reverted-change',
  isRemark: true,
  page: {
    title: 'The deployment reverts a change to a running service',
    what: 'A service has a setting that its stack file lacks, such as the image of a hotfix, and the deployment replaces it. Docker doesn’t record who changed a service. So the plan reports an image that no deployment has set, and the settings that the service’s latest update changed, if that update scaled it, bears the marks of `docker service update`, or left the rest of the stack alone.',
    fix: 'To keep that change, write it into the stack file. `swarmscope diff` shows all differences.',
  },
};
