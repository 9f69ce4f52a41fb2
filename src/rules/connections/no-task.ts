import type { Cause, UsualSymptom } from '../cause';
import { proxyHealthCheck } from '../routes/proxy-health-check';

const unavailable: UsualSymptom = {
  title: 'A proxy answers 503 Service Unavailable',
  text: /503 service (?:temporarily )?unavailable|no available server/i,
  question: /^(?:(?:http|status|error|code) )*503(?: error)?$|^service unavailable$/i,
  otherCauses: [proxyHealthCheck],
  manual: 'doctor.md',
};

export const noTask: Cause = {
  code: 'no-task',
  symptoms: [unavailable],
  connectionResult: 'not checked',
  page: {
    title: 'One end of a connection has no running task',
    what: 'Swarmscope can’t test the connection, because the client or the server isn’t running.',
    fix: 'Scale the service up, or run `swarmscope doctor` to find out why its tasks don’t run.',
  },
};
