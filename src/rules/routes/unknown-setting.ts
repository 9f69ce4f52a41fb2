import type { Cause } from '../cause';

export const unknownSetting: Cause = {
  code: 'unknown-setting',
  connectionResult: 'partly checked',
  page: {
    title: 'A proxy’s setting isn’t simulated',
    what: 'Nothing failed, but Swarmscope doesn’t simulate a setting that may affect the request. In JSON, `unknownSettings` names such settings.',
    details: [
      'A line that Swarmscope doesn’t know for your version of nginx, HAProxy or Caddy makes all routes of that proxy partly checked, because it may keep the real program from starting.',
    ],
    fix: 'Test the connection yourself on the real swarm.',
  },
};
