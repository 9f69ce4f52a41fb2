import { tryChaos } from '../../trials/chaos/stack-chaos';
import { copySwarm } from '../../trials/copy/copy-swarm';
import { tryUpdate } from '../../trials/copy/try-update';
import { fullReport } from '../../trials/doctor/examine';
import { expectedAnswers } from '../../trials/doctor/expected';
import { probeCopy } from '../../trials/doctor/probe-copy';
import { whatIf } from '../../trials/doctor/what-if';
import { forecastDeployment } from '../../trials/forecast/deployment';
import { forecast } from '../../trials/forecast/forecast';
import { planStack } from '../../trials/plan/plan';
import { runTest } from '../../trials/scenario/run-scenario';

/** The functions that the worker thread for plans and forecasts can run, by name. */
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
