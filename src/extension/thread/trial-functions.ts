import { tryChaos } from '../../stack/chaos/stack-chaos';
import { fullReport } from '../../stack/doctor/examine';
import { expectedAnswers } from '../../stack/doctor/expected';
import { probeCopy } from '../../stack/doctor/probe-copy';
import { whatIf } from '../../stack/doctor/what-if';
import { forecastDeployment } from '../../stack/forecast/deployment';
import { forecast } from '../../stack/forecast/forecast';
import { planStack } from '../../stack/plan/plan';
import { runTest } from '../../stack/scenario/run-scenario';
import { copySwarm } from '../../stack/trial/copy-swarm';
import { tryUpdate } from '../../stack/trial/try-update';

/** The functions that the trial thread can run, by name. */
export const trialFunctions = {
  copySwarm,
  expectedAnswers,
  forecast,
  forecastDeployment,
  fullReport,
  planStack,
  probeCopy,
  runTest,
  tryChaos,
  tryUpdate,
  whatIf,
};
export type Trials = typeof trialFunctions;
