// Runs the command's wait in the trials' thread, because it ends with a trial of the stack's connections.
import { once } from 'es-toolkit/function';
import { delay } from 'es-toolkit/promise';
import { EngineClient } from '../../../../client/engine-client';
import type { WaitRequest } from '../../../../deploy/run';
import { awaitStack } from '../../../../deploy/wait';
import type { WatchedService } from '../../../../diagnosis/wait';
import type { Message } from '../../../../formats/message';
import { say } from '../../../../formats/message';
import { defaultGate } from '../../../../problems/gate';
import type { HostTimers } from '../../../../simulation/engine/lifecycle/pacer';
import type { OpenedProject } from '../../../../stack/project/open';
import type { AnalysisRequest } from '../../../../trials/analysis/analysis';
import { readSilences } from '../../../../trials/analysis/project-silences';
import { progressOf } from '../../../../trials/doctor/wait';
import type { LentTransport } from '../../../thread/lent-transport';
import { borrowTransport } from '../../../thread/lent-transport';

interface ReleaseWait extends Omit<WaitRequest, 'urls'> {
  readonly transport: LentTransport;
  readonly urls: readonly string[];
  readonly host: HostTimers;
  readonly onProgress: (parts: readonly Message[]) => void;
}

/** The project and its request give the silenced problems. Aborting `signal` ends the wait with an error. */
export function awaitRelease(wait: ReleaseWait, project?: OpenedProject, request?: AnalysisRequest) {
  const { transport, stack, signal, onProgress, ...settings } = wait;
  const readOwnSilences = once(async () => project && request && readSilences(project, request).catch(() => undefined));

  return awaitStack(new EngineClient(borrowTransport(transport)), stack, {
    ...settings,
    gate: defaultGate,
    ignored: [],
    clock: { now: () => performance.now(), sleep: (milliseconds) => delay(milliseconds, { signal }) },
    isSilenced: async (problem) => (await (await readOwnSilences())?.(problem)) === true,
    progress: (look) => onProgress('text' in look ? [look] : summarize(look)),
  });
}

/** Counts the ready services, and names another one. A sick one comes first. */
function summarize(services: readonly WatchedService[]): Message[] {
  const open = services.filter(({ state }) => state.kind !== 'well');
  const worst = open.find(({ state }) => state.kind === 'sick') ?? open[0];

  const count = say('{0} of {1} services are ready', services.length - open.length, services.length);
  return worst ? [count, say('{0}: {1}', worst.service.Spec.Name, [progressOf(worst.state)])] : [count];
}
