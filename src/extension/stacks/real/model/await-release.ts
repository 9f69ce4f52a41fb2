// Runs the command's wait in the trials' thread, because it ends with a trial of the stack's connections.
import { once } from 'es-toolkit/function';
import { delay } from 'es-toolkit/promise';
import type { Service } from '../../../../api';
import { EngineClient } from '../../../../client/engine-client';
import { watchSites } from '../../../../deploy/sites';
import type { WaitSettings } from '../../../../deploy/wait';
import { awaitStack, outcomeOf } from '../../../../deploy/wait';
import type { WatchedService } from '../../../../diagnosis/wait';
import type { Message } from '../../../../formats/message';
import { defaultGate } from '../../../../problems/gate';
import type { HostTimers } from '../../../../simulation/engine/lifecycle/pacer';
import type { OpenedProject } from '../../../../stack/project/open';
import type { AnalysisRequest } from '../../../../trials/analysis/analysis';
import { readSilences } from '../../../../trials/analysis/project-silences';
import { progressOf } from '../../../../trials/doctor/wait';
import type { LentTransport } from '../../../thread/lent-transport';
import { borrowTransport } from '../../../thread/lent-transport';

/** In milliseconds. The command has the same default. */
const timeout = 10 * 60_000;

interface ReleaseWait extends Pick<WaitSettings, 'before' | 'only' | 'earlierJobs' | 'planned'> {
  readonly transport: LentTransport;
  readonly stack: string;
  readonly urls: readonly string[];
  readonly host: HostTimers;
  /** Ends the wait with an error. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WaitProgress | Message) => void;
  readonly onServices: (services: readonly Service[]) => void;
}

/** The project and its request give the silenced problems. */
export async function awaitRelease(wait: ReleaseWait, project?: OpenedProject, request?: AnalysisRequest) {
  const { transport, stack, urls, host, signal, before, only, earlierJobs, planned, onProgress, onServices } = wait;
  const readOwnSilences = once(async () => project && request && readSilences(project, request).catch(() => undefined));
  await using siteWatch = urls.length > 0 && !only ? watchSites(urls.map((url) => new URL(url))) : undefined;

  const judged = await awaitStack(new EngineClient(borrowTransport(transport)), stack, {
    timeout,
    gate: defaultGate,
    ignored: [],
    before,
    only,
    earlierJobs,
    planned,
    siteWatch,
    // A wait for some of the services needs only their tasks.
    host: only ? undefined : host,
    clock: { now: () => performance.now(), sleep: (milliseconds) => delay(milliseconds, { signal }) },
    isSilenced: async (problem) => (await (await readOwnSilences())?.(problem)) === true,
    progress: (look) => onProgress('text' in look ? look : summarize(look)),
    onPoll: (services) => onServices(services),
  });
  return { outcome: outcomeOf(judged), findings: judged.findings, unchecked: judged.unchecked };
}

export type AwaitedRelease = Awaited<ReturnType<typeof awaitRelease>>;

export interface WaitProgress {
  readonly ready: number;
  readonly total: number;
  /** A service that isn't ready. A sick one comes first. */
  readonly worst: { readonly name: string; readonly state: Message } | undefined;
}

function summarize(services: readonly WatchedService[]): WaitProgress {
  const open = services.filter(({ state }) => state.kind !== 'well');
  const worst = open.find(({ state }) => state.kind === 'sick') ?? open[0];

  return {
    ready: services.length - open.length,
    total: services.length,
    worst: worst && { name: worst.service.Spec.Name, state: progressOf(worst.state) },
  };
}
