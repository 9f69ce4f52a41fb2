// Waits for a stack after a deployment. It only reads, with four requests for each poll.
import type { EngineClient } from '../../client/engine-client';
import type { Finding } from '../../diagnosis';
import { read, stateOf } from '../../diagnosis';
import { causeOf } from '../../diagnosis/causes';
import { mergeByCause } from '../../diagnosis/diagnose';
import { aboutService, shortList, verbatim } from '../../diagnosis/finding';
import { byID, tasksByService } from '../../diagnosis/observation';
import { withTimeout } from '../../diagnosis/requests';
import type { Verdict, WatchedService } from '../../diagnosis/wait';
import { DeploymentWatch } from '../../diagnosis/wait';
import { shownText } from '../../formats/credentials';
import { formatDuration } from '../../formats/duration';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { stackLabel } from '../convert/namespace';
import type { Report } from './report';

export interface StackWaitOptions {
  /** The timeout, in milliseconds of `clock`. */
  readonly timeout: number;
  readonly clock: { now(): number; sleep(milliseconds: number): Promise<unknown> };
  /** Receives the services after each poll, or the reason why the poll failed. */
  readonly progress?: (look: readonly WatchedService[] | Message) => void;
}

/** The pause between polls, the timeout of a poll, and the timeout of the first contact, in milliseconds. */
const times = { pause: 1_000, look: 15_000, contact: 5_000 };

/**
 * Returns a report that has an error unless all services are well. Throws if the stack doesn't exist or was never read.
 */
export async function waitForStack(
  client: EngineClient,
  stack: string,
  { timeout, clock, progress }: StackWaitOptions,
): Promise<Report> {
  const began = clock.now();
  const elapsed = () => clock.now() - began;
  const watch = new DeploymentWatch({ awaitsOneShots: true });
  let verdict: Verdict | undefined;
  let problem: string | undefined;
  for (;;) {
    const requestTimeout = Math.min(times.look, Math.max(times.contact, timeout - elapsed()));
    const seen = await withTimeout(requestTimeout, () => pollStack(client, stack)).catch((error: Error) => error);
    if (seen instanceof Error) {
      problem = shownText(seen.message);
      const limit = /leader|deadline|no answer/i.test(problem) ? timeout : Math.min(timeout, times.contact);
      if (!verdict && elapsed() >= limit) throw seen;
      watch.interrupt();
      progress?.(say("The swarm can't be read, and the wait goes on: {0}", problem));
    } else {
      if (seen.services.length === 0) throw new Error(`the swarm has no stack ${stack}`);
      problem = undefined;
      verdict = watch.evaluate(seen.services, seen.tasks, seen);
      progress?.(verdict.services);
    }
    if (verdict && (verdict.outcome || elapsed() >= timeout)) break;
    await clock.sleep(Math.max(0, Math.min(times.pause, timeout - elapsed())));
  }
  const took = formatDuration(Math.round(elapsed() / 1_000) * 1e9);
  const open = verdict.services.filter(
    ({ service, state }) => state.kind !== 'well' && !verdict.failures.some((failure) => failure.service === service),
  );
  const findings = await explainVerdict(client, verdict, problem === undefined);
  const headlines = {
    well: say('The stack {0} is well after {1}.', stack, took),
    failed: say('The deployment of {0} has failed after {1}.', stack, took),
    open: say("The stack {0} isn't well after {1}, and the time is up.", stack, took),
  };
  return {
    headline: headlines[verdict.outcome ?? 'open'],
    findings: mergeByCause([
      ...findings,
      ...(verdict.outcome ? [] : open.filter(({ state }) => state.kind !== 'sick').map(unfinished)),
    ]),
    unchecked: [
      ...(problem === undefined ? [] : [say('The present state, because the last request failed: {0}', problem)]),
      ...(verdict.outcome && open.length > 0
        ? [
            say(
              "The outcome of {0}, which the wait didn't see.",
              shortList(
                open.map(({ service }) => service.Spec.Name),
                20,
              ),
            ),
          ]
        : []),
    ],
  };
}

async function pollStack(client: EngineClient, stack: string) {
  const label = [`${stackLabel}=${stack}`];
  // Tasks are read last, so that they are at least as new as the status of an update.
  const [info, nodes, services] = await Promise.all([
    client.system.info(),
    client.nodes.list(),
    client.services.list({ filters: { label } }),
  ]);
  const tasks = await client.tasks.list({ label });
  const now = Date.parse(String(info.SystemTime)) || Date.now();
  return { now, nodes, tasks, services: services.sort((a, b) => compareNatural(a.Spec.Name, b.Spec.Name)) };
}

/** Returns the findings of the last poll. One full read adds the logs, and the causes outside the stack. */
async function explainVerdict(
  client: EngineClient,
  { services, failures, outcome }: Verdict,
  isReadable: boolean,
): Promise<Finding[]> {
  const troubled = services.flatMap(({ service, state }) => {
    const failure = failures.find((other) => other.service === service)?.finding;
    const finding = failure ?? state.findings.find(({ severity }) => severity !== 'note');
    const fails = failure !== undefined || (!outcome && state.kind === 'sick');
    return finding && (fails || state.kind === 'well') ? [{ id: service.ID, finding, fails }] : [];
  });
  if (troubled.length === 0) return [];
  const ids = new Set(troubled.map(({ id }) => id));
  const swarm = isReadable
    ? await read(client, { gossip: false, counts: ({ ID }) => ids.has(ID) }).catch(() => undefined)
    : undefined;
  return troubled.map(({ id, finding, fails }) => {
    const service = byID(swarm?.services, id);
    const fresh = swarm?.tasks && service && stateOf(service, tasksByService(swarm).get(id) ?? [], swarm).findings;
    return {
      ...(fresh?.find(({ code }) => code === finding.code) ?? finding),
      ...(fails && { severity: 'error' as const }),
    };
  });
}

/** Formats a service's progress, such as "2/3, starting". */
export function progressOf({ kind, running, completed, wanted, reason, findings }: WatchedService['state']): Message {
  const warning = findings.find(({ code, severity }) => severity !== 'note' || code === 'rolled-back')?.reason;
  const word = kind === 'well' ? (warning ?? (completed > 0 ? say('completed') : say('well'))) : reason!;
  return say('{0}/{1}, {2}', running + completed, wanted, [word]);
}

function unfinished({ service, state }: WatchedService): Finding {
  return {
    ...causeOf('wait-timeout', service.Spec.Name, progressOf(state)),
    severity: 'error',
    subject: aboutService(service),
    evidence: [
      ...state.findings.flatMap(({ message, evidence }) => [message, ...evidence]),
      ...(service.UpdateStatus?.Message ? [verbatim(service.UpdateStatus.Message)] : []),
    ],
    command: `docker service ps --no-trunc ${service.Spec.Name}`,
  };
}
