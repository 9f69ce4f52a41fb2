import type { History } from '../../deploy/history';
import { unpackHistory } from '../../deploy/history';
import { listReleases } from '../../deploy/list-releases';
import { planRollback } from '../../deploy/plan-rollback';
import { openProject } from '../../stack/project/open';
import { forecastRequests } from '../../trials/analysis/on-copy';
import { silenceConnections } from '../../trials/analysis/project-silences';
import { recordImages } from '../../trials/analysis/recording/record-images';
import { copySwarm } from '../../trials/copy/copy-swarm';
import { fullReport } from '../../trials/doctor/examine';
import { expectedAnswers } from '../../trials/doctor/expected';
import { probeCopy } from '../../trials/doctor/probe-copy';
import { silenceReport } from '../../trials/doctor/report';
import { withTriedRepairs } from '../../trials/doctor/try-repairs';
import { whatIf } from '../../trials/doctor/what-if';
import { tryChaos } from '../../trials/exercises/chaos/stack-chaos';
import { runTest } from '../../trials/exercises/scenario/run-scenario';
import { tryUpdate } from '../../trials/run/forecast/try-update';
import { tryLiveConnections, tryLiveRepair } from '../../views/connections/live-trial';
import { planAgainstCommit } from '../analysis/model/commit';
import { listBases, locateBase } from '../analysis/model/git';
import { planForPage } from '../analysis/model/plan';
import { convertForEditor } from '../convert/model/convert';
import { reportToCopy } from '../doctor/model/report-text';
import { rehearse } from '../preview/model/rehearse';
import { repairInFiles } from '../preview/model/repair-files';
import { restoreFromHead } from '../preview/model/restore';
import { tryPreview } from '../preview/model/try-preview';
import { layOutPlan } from '../stacks/model/plan-layout';
import { awaitRelease } from '../stacks/real/model/await-release';
import { planRelease } from '../stacks/real/model/plan-release';

/** The functions that the worker thread for plans and forecasts can run, by name. */
export const trialFunctions = {
  awaitRelease,
  convertForEditor,
  copySwarm,
  expectedAnswers,
  forecastRequests,
  fullReport,
  layOutPlan,
  listBases,
  listReleases: async (history: History) => listReleases(history, false),
  locateBase,
  openProject,
  planAgainstCommit,
  planForPage,
  planRelease,
  planRollback,
  probeCopy,
  recordImages,
  rehearse,
  repairInFiles,
  reportToCopy,
  restoreFromHead,
  runTest,
  silenceConnections,
  silenceReport,
  tryChaos,
  tryLiveConnections,
  tryLiveRepair,
  tryPreview,
  tryUpdate,
  unpackHistory,
  whatIf,
  withTriedRepairs,
};
export type Trials = typeof trialFunctions;
