// Tests an error that a user has pasted. It doesn't say who saw it, so the logs and the settings have to.

import type { Service } from '../../api';
import type { ReadLogs } from '../../observation/logs';
import { logRequestOf } from '../../observation/logs';
import { peersNamedIn } from '../../observation/peers';
import { readSettings } from '../../observation/settings';
import { codesOf } from '../../problems/problem';
import { causesOfError, symptomOfError } from '../../rules/codes';
import type { Answer, ConnectionSymptom } from '../../rules/connection-symptom';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { notStarting } from '../../rules/placement/no-suitable-node';
import { containerFails } from '../../rules/tasks/start-failed';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { LoggedSwarm } from '../connections/logs/logged-swarm';
import { isStandIn, withStandIns } from '../connections/manager/stand-ins';
import { locateSymptom } from '../connections/symptoms/locate';
import type { TestedCauses } from '../connections/symptoms/test-causes';
import { readSymptomIn, testCauses } from '../connections/symptoms/test-causes';
import { fullReport } from './examine';
import { listSymptoms } from './tested-causes';

export interface PastedResult extends TestedCauses {
  /** The service that has the error, or the subject of the doctor's problem. */
  readonly client: string;
}

interface PastedOptions {
  readonly swarm: ExaminedSwarm;
  readonly host: HostTimers;
  readonly readLogs: ReadLogs;
}

const maxLogs = 300;
const timeouts: readonly Answer[] = ['hangs', 'timeout', 'stalled'];

/** An error that is no client's, such as a proxy's status, gets those of the doctor's problems that can have it. */
export async function testPastedError(text: string, options: PastedOptions): Promise<PastedResult[]> {
  const swarm = withStandIns(options.swarm);
  const symptom = causesOfError(text).length === 0 ? readSymptomIn(text, swarm) : undefined;
  if (!symptom) return findInReport(text, options);

  const seen = await findInLogs(symptom, swarm, options.readLogs);
  const asked = seen.length > 0 ? seen : guessClients(symptom, swarm).map((client) => ({ ...symptom, client }));
  return asked
    .map((one) => ({ client: one.client.Spec.Name, ...testCauses(one, one.client, swarm) }))
    .filter(({ confirmed, suspects, nextStep }) => confirmed || nextStep || suspects.length > 0);
}

async function findInLogs({ answer, host, address, port }: ConnectionSymptom, swarm: ExaminedSwarm, read: ReadLogs) {
  const logged = new LoggedSwarm(swarm);
  const services = swarm.services ?? [];
  const requests = services.flatMap((service) =>
    logged
      .tasksOf(service.Spec.Name)
      .map((task, rank) => ({ rank, ...logRequestOf(task, { isContainer: isStandIn(service) }) })),
  );
  logged.logs = await read(requests.sort((a, b) => a.rank - b.rank).slice(0, maxLogs));

  const isSame = (other: ConnectionSymptom) => {
    if (!(answer === 'hangs' ? timeouts : [answer]).includes(other.answer)) return false;
    if (port && other.port && other.port !== port) return false;
    return host ? other.host === host : !address || other.address === address;
  };
  return services.flatMap(({ Spec }) => listSymptoms(Spec.Name, logged).find(isSame) ?? []);
}

/** Returns the services whose settings name the host, the address, or the service that has the address. */
function guessClients(symptom: ConnectionSymptom, swarm: ExaminedSwarm): Service[] {
  if (!(symptom.host ?? symptom.address)) return [];

  return (swarm.services ?? []).filter((client) => {
    const words = new Set(
      readSettings(client, swarm.configs)
        .toLowerCase()
        .match(/\w(?:[\w.-]*\w)?/g),
    );
    if (words.has(symptom.host ?? symptom.address ?? '')) return true;
    if (symptom.host) return false;

    const { holder } = locateSymptom(symptom, client, swarm);
    const named = peersNamedIn([...words].join(' '), client, swarm);
    return holder.kind === 'near' && holder.servers.some((server) => named.includes(server));
  });
}

async function findInReport(text: string, options: PastedOptions): Promise<PastedResult[]> {
  const proven = causesOfError(text);
  const codes = (proven.length > 0 ? proven : (symptomOfError(text)?.causes ?? [])).map(({ code }) => code);
  const isOfTask = [notStarting, containerFails].some(({ title }) => title === symptomOfError(text)?.title);
  const isOfProxy = proven.length === 0 && !isOfTask;
  const { problems } = await fullReport(options);

  return problems.flatMap((problem): PastedResult[] => {
    const { subject, message, fix, level, isEvidence, suspects = [] } = problem;
    if (level === 'note' || isEvidence) return [];
    if (isOfProxy && !problem.sites?.length) return [];

    const confirmed = problem.confirmed ?? {
      code: codesOf(problem).find((own) => codes.includes(own)) ?? '',
      message,
      fix,
    };
    if (codes.includes(confirmed.code)) return [{ client: subject.name, confirmed, suspects: [] }];

    const left = suspects.filter(({ code }) => codes.includes(code));
    return left.length > 0 ? [{ client: subject.name, suspects: left }] : [];
  });
}
