// Applies a project's `ignore` and the comments in its stack files to the problems of a running swarm.

import { say } from '../../formats/message';
import { decodeTextFile } from '../../formats/text';
import { brokenConnection } from '../../rules/connections/broken-connection';
import type { OpenedProject } from '../../stack/project/open';
import type { TriedConnection } from '../connections/connection';
import { notChecked } from '../connections/outcomes';
import { analyse } from './analyse';
import type { AnalysisRequest } from './analysis';
import { PlaceFinder } from './places';
import { readIgnoredByProject } from './settings';
import { Silencer } from './silence';

export type SilenceTest = (problem: Parameters<Silencer['silencesRunning']>[0]) => Promise<boolean>;

const silencingComment = /swarmscope-ignore/i;

/** A problem about several connections or services is silenced only if each of them is. */
export async function readSilences(opened: OpenedProject, request: AnalysisRequest): Promise<SilenceTest> {
  const ignore = [...(request.ignore ?? []), ...opened.folders.flatMap(readIgnoredByProject)];
  const { read } = request.files.disk;

  // Most projects have no such comment, and needn't wait for the rules.
  const paths = opened.stacks.flatMap(({ files }) => files);
  const texts = await Promise.all(paths.map((path) => read(path).then(decodeTextFile, () => '')));
  const stacks = texts.some((text) => silencingComment.test(text)) ? (await analyse(opened, request)).stacks : [];

  const finder = new PlaceFinder(stacks.map(({ stack, written }) => ({ stack, loaded: written, read })));
  const marked = stacks.map(({ written, judgements }) => ({
    written,
    silenced: judgements.filter(({ outcome }) => outcome === 'silenced').map(({ problem }) => problem),
  }));
  const silencer = new Silencer(marked, finder, { ...request, ignore });

  return (problem) => silencer.silencesRunning(problem);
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

/** Takes both steps in one call, for a caller in another thread. */
export const silenceConnections = async (
  tried: readonly TriedConnection[],
  opened: OpenedProject,
  request: AnalysisRequest,
) => withdrawSilenced(tried, await readSilences(opened, request));
