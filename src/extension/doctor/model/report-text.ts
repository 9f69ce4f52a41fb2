// Runs in the trials' thread, because hiding the values of a large swarm takes long.
import { withoutPrivateData } from '../../../diagnosis/passed-on';
import type { ExaminedSwarm } from '../../../rules/in-swarm';
import { judgeSwarm } from '../../../trials/doctor/judged';
import type { Examination } from '../../../trials/doctor/report';
import { reportMarkdown } from '../../../trials/report/markdown';
import { reportOfSwarm } from '../../../trials/report/of-swarm';

/** Returns the Markdown of a diagnosis that the user may pass on. */
export const reportToCopy = async (report: Examination, swarm: ExaminedSwarm): Promise<string> =>
  reportMarkdown(reportOfSwarm(judgeSwarm(withoutPrivateData(report, swarm))));
