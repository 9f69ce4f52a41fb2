// Applies a project's `ignore` and the comments in its stack files to the doctor's findings.

import { say } from '../../formats/message';
import { decodeTextFile } from '../../formats/text';
import { brokenConnection } from '../../rules/connections/broken-connection';
import type { OpenedProject } from '../../stack/project/open';
import { analyse } from '../analysis/analyse';
import type { AnalysisRequest } from '../analysis/analysis';
import { PlaceFinder } from '../analysis/places';
import { Silencer } from '../analysis/silence';
import type { TriedConnection } from '../connections/connection';
import { notChecked } from '../connections/outcomes';
import type { Report, ReportedFinding } from './report';
import { hideFindings } from './report';

export type SilenceTest = (problem: Parameters<Silencer['silencesRunning']>[0]) => Promise<boolean>;

const silencingComment = /swarmscope-ignore/i;

/** A finding about several connections or services is silenced only if each of them is. */
export async function readSilences(opened: OpenedProject, request: AnalysisRequest): Promise<SilenceTest> {
  const ignore = [...(request.ignore ?? []), ...opened.folders.flatMap((project) => project.ignore ?? [])];
  const { read } = request.files.disk;

  // Most projects have no such comment, and needn't wait for the rules.
  const paths = opened.stacks.flatMap(({ files }) => files);
  const texts = await Promise.all(paths.map((path) => read(path).then(decodeTextFile, () => '')));
  const stacks = texts.some((text) => silencingComment.test(text)) ? (await analyse(opened, request)).stacks : [];

  const finder = new PlaceFinder(stacks.map(({ stack, written }) => ({ stack, loaded: written, read })));
  const silencer = new Silencer(stacks, finder, { ...request, ignore });

  return (problem) => silencer.silencesRunning(problem);
}

export async function dropSilenced(
  report: Report,
  isSilenced: (finding: ReportedFinding) => Promise<boolean>,
): Promise<Report> {
  const silenced = await Promise.all(report.findings.map(isSilenced));
  return hideFindings(
    report,
    (_, index) => silenced[index] === true,
    (count) => say('Number of findings that the project silences: {0}.', count),
  );
}

/** A silenced failure stays in a running swarm's list, but without a verdict. */
export async function withdrawSilenced(tried: readonly TriedConnection[], isSilenced: SilenceTest) {
  const withdrawn = { ...notChecked(say('The project silences the problem of this connection.')), fix: undefined };

  const connections: TriedConnection[] = [];
  for (const one of tried) {
    const isHidden = await isSilenced({ code: brokenConnection.code, connections: [one] });
    connections.push(isHidden ? { ...one, ...withdrawn, mayBeRepaired: undefined } : one);
  }
  return connections;
}

/** This function and the next take both steps in one call, for a caller in another thread. */
export const silenceConnections = async (
  tried: readonly TriedConnection[],
  opened: OpenedProject,
  request: AnalysisRequest,
) => withdrawSilenced(tried, await readSilences(opened, request));

export const silenceReport = async (report: Report, opened: OpenedProject, request: AnalysisRequest): Promise<Report> =>
  dropSilenced(report, await readSilences(opened, request));
