import type { Trouble } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { describeTrouble } from '../../rules/codes';
import { noTask } from '../../rules/connections/no-task';
import { otherPort } from '../../rules/ports/other-port';
import { unknownPort } from '../../rules/ports/unknown-port';
import { unknownSetting } from '../../rules/routes/unknown-setting';
import type { NextStep, Outcome, Subject } from './connection';

export const works: Outcome = { result: 'works' };
export const worksInPart: Outcome = { result: 'works', isPartial: true, nextStep: 'send-request' };
export const partly = (code: string, cause: Message): Outcome => ({ ...worksInPart, code, cause });
/** The request reaches the server's container, and no source confirms the port. */
export const openPort: Outcome = { ...worksInPart, hasOpenPort: true, nextStep: 'confirm-port' };

/** Gives an open result the edit that would decide it. */
export const decidedBy = (fix: Message | undefined, open: Outcome): Outcome =>
  fix ? { ...open, fix, nextStep: 'repair' } : open;

/** Returns a success that is partial if a proxy has settings on the way that aren't simulated. */
export function unknownSettings(proxy: string, settings: readonly string[] = []): Outcome {
  if (settings.length === 0) return works;

  const names = [...new Set(settings)];
  const cause = say("Swarmscope doesn't simulate these settings of {0}: {1}.", proxy, shortList(names));
  return { ...partly(unknownSetting.code, cause), unknownSettings: names };
}

export const fails = (code: string, cause: Message, fix: Message, subject?: Subject): Outcome => ({
  result: 'fails',
  code,
  cause,
  fix,
  subject,
  nextStep: undefined,
});
export const failsBy = (trouble: Trouble, subject: Subject): Outcome => ({
  result: 'fails',
  code: trouble.kind,
  subject,
  nextStep: undefined,
  ...describeTrouble(trouble),
});

/** Returns an open result. Spread over another outcome, it withdraws all that explained that one. */
export const notChecked = (cause: Message, code?: string, nextStep?: NextStep): Outcome => ({
  result: 'not checked',
  cause,
  code,
  fix: undefined,
  fault: undefined,
  subject: undefined,
  nextStep,
  isPartial: undefined,
});
export const noKnownCause = notChecked(say('The request got no response in the simulation, and the cause is unknown.'));
export const noTaskOutcome = (service: string): Outcome => ({
  ...notChecked(say('{0} has no running task.', service), noTask.code, 'start-service'),
  fault: { kind: 'tasks', service },
});
export const unknownSetup = (service: string): Outcome =>
  notChecked(say("Swarmscope doesn't know the configuration of {0}.", service));
export const maybeUnused = (service: string, host: string): Outcome =>
  notChecked(say("Swarmscope can't tell whether the service {0} really uses the host name {1}.", service, host));

/** Ranks outcomes from the best to the worst. */
export function rankOf({ result, isPartial }: Outcome): number {
  if (result === 'works') return Number(isPartial === true);

  return result === 'fails' ? 3 : 2;
}

export const bestOf = (outcomes: readonly Outcome[]): Outcome | undefined =>
  outcomes.toSorted((a, b) => rankOf(a) - rankOf(b))[0];

/** Ranks outcomes of one result by how much they tell. A port that seems wrong matters more than any other doubt. */
function weightOf({ code, cause, nextStep }: Outcome): number {
  if (code === otherPort.code) return 4;
  if (cause) return code === unknownPort.code ? 2 : 3;

  return nextStep === 'read-images' ? 1 : 0;
}

/** Returns the first of the worst outcomes that tell most, with the unknown settings and ports of all. */
export function worstOf(outcomes: readonly Outcome[]): Outcome {
  const [worst = works] = outcomes.toSorted((a, b) => rankOf(b) - rankOf(a) || weightOf(b) - weightOf(a));
  const settings = new Set(outcomes.flatMap((outcome) => outcome.unknownSettings ?? []));
  const hasOpenPort = outcomes.some((outcome) => outcome.hasOpenPort);

  return {
    ...worst,
    ...(settings.size > 0 && { unknownSettings: [...settings] }),
    ...(hasOpenPort && { hasOpenPort }),
  };
}
