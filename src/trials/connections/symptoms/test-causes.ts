// Lets each cause of a symptom test it against the swarm. Every surface that names a cause for an error asks here.

import type { Service } from '../../../api';
import type { Message } from '../../../formats/message';
import { english, say } from '../../../formats/message';
import { shortList } from '../../../observation/swarm-problem';
import type { Description } from '../../../rules/cause';
import type { ConnectionSymptom, LocatedSymptom, ProbeQuestion, Undecided } from '../../../rules/connection-symptom';
import type { ExaminedSwarm } from '../../../rules/in-swarm';
import { symptoms } from '../../../rules/symptoms';
import { locateSymptom, namesOf } from './locate';
import { readSymptom } from './read';

/** A cause that isn't ruled out. */
export interface Suspect {
  readonly code: string;
  readonly step: Message;
  readonly probe?: ProbeQuestion | undefined;
  readonly server?: string | undefined;
}

/** Plain data, because it crosses threads. It has a confirmed cause, or the suspects with the likeliest first. */
export interface TestedCauses {
  readonly confirmed?: Description | undefined;
  readonly suspects: readonly Suspect[];
  /** What to do if every cause is ruled out, although the error is about a service. */
  readonly nextStep?: Message | undefined;
  /** The servers that were tested, if the error names none. It may then be about a host outside the swarm. */
  readonly guessed?: string | undefined;
}

const rankOf = ({ odds }: Undecided): number => (odds === 'likely' ? 0 : odds === 'unlikely' ? 2 : 1);

export function testCauses(symptom: ConnectionSymptom, client: Service, swarm: ExaminedSwarm): TestedCauses {
  const located = locateSymptom(symptom, client, swarm);
  const { isGuess } = located;
  const open: (Undecided & { readonly code: string })[] = [];

  for (const { code, test } of symptoms.find(({ answer }) => answer === symptom.answer)?.causes ?? []) {
    const verdict = test?.(located, swarm) ?? 'ruled-out';
    if (verdict === 'ruled-out') continue;

    if ('undecided' in verdict) open.push({ ...verdict, code });
    else if (isGuess) open.push({ code, odds: 'likely', undecided: askForServer(verdict.confirmed) });
    else return { confirmed: { code, message: verdict.confirmed, fix: verdict.fix }, suspects: [] };
  }

  const suspects = open
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map(({ code, undecided, probe, server }) => ({ code, step: undecided, probe, server }));
  if (isGuess) return { suspects, guessed: located.target };
  return { suspects, nextStep: suspects.length === 0 ? suggestNextStep(located) : undefined };
}

function suggestNextStep({ holder, answer, target, clientNodes }: LocatedSymptom): Message | undefined {
  if (holder.kind !== 'near') return undefined;

  return answer === 'unresolved'
    ? say(
        '{0} should resolve, because its service runs on the client’s own node. Read the engine’s log on {1} with "journalctl -u docker".',
        target,
        shortList(clientNodes),
      )
    : say(
        'The swarm shows no cause in the network. Read the log of {0}.',
        shortList(holder.servers.map(({ Spec }) => Spec.Name)),
      );
}

const askForServer = (finding: Message): Message =>
  say('{0} Find out whether the error is about that server.', [finding]);

const fileOrClass = /\.(?:[cm]?[jt]s|py|go|rb|php|java|rs|conf)$|^(?:java|javax|org|io|com|sun)\./;

/** Reads a line with the names of a swarm in mind. */
export const readSymptomIn = (line: string, swarm: ExaminedSwarm): ConnectionSymptom | undefined =>
  readSymptom(
    line,
    (word) =>
      word === 'localhost' ||
      namesOf(swarm).ownersOf(word).length > 0 ||
      (/[a-z]\.\w*[a-z]$/.test(word) && !fileOrClass.test(word)),
  );

export const describeConfirmed = ({ code, message }: Description): Message => say('Cause: {0} [{1}]', [message], code);

const describeSuspect = (codes: string, step: Message): Message => say('Possible cause: {0}. {1}', codes, [step]);

export const describeGuess = (servers: string): Message =>
  say('The error names no server. The possible causes assume that it is about {0}.', servers);

export const isSuspectLine = ({ text }: Message): boolean => text === describeSuspect('', decideFirst).text;

/** The causes that one step decides share a line. */
export const describeSuspects = (suspects: readonly Suspect[]): Message[] =>
  [...Map.groupBy(suspects, ({ step }) => english(step)).values()].flatMap((same) =>
    same[0] ? describeSuspect(same.map(({ code }) => code).join(', '), same[0].step) : [],
  );

export const decideFirst = say(
  'Take the step of each possible cause in turn. "swarmscope explain CODE" has the fix for the one that remains.',
);
