// Writes a plan in its released JSON form, which has a list for each kind of problem.

import { fileLineText } from '../../formats/file-line';
import { english } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import { defaultGate, isAccepted, isBlocking } from '../../problems/gate';
import type { Problem } from '../../problems/problem';
import { firstService, releasedSeverity, worstLevelFirst } from '../../problems/problem';
import type { DataProblem } from '../../rules/data/left-data';
import { isDataProblem } from '../../rules/data/left-data';
import { connectionData, connectionNotes } from '../connections/words';
import type { ConnectionProblem } from '../plan/connection-problem';
import { isBrokenConnection, isConnectionProblem } from '../plan/connection-problem';
import { outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import { allOfKind, doubtsAndLimits, planFails, planSucceeds } from '../plan/verdict';
import type { Words } from './report';

const placeOf = ({ places: [place] = [] }: Problem): string | undefined => place && fileLineText(place);

export const failureData = (failure: Problem, words: Words = english) => ({
  service: firstService(failure) ?? '',
  code: failure.code,
  message: words(failure.message),
  evidence: (failure.evidence ?? []).map(words),
  fix: failure.fix ? words(failure.fix) : '',
  place: placeOf(failure),
});

function dataData(problem: DataProblem, words: Words) {
  const {
    services: [service],
    volume,
    storage,
    isCertain,
    level = 'note',
    message,
    summary,
    fix,
  } = problem;
  const texts = { message: words(message), summary: words(summary), fix: fix && words(fix) };
  return { service, volume, storage, isCertain, level, ...texts, place: placeOf(problem) };
}

function effectData({ code, services = [], message, fix }: Problem, words: Words) {
  return {
    code,
    services: services.length > 0 ? services : undefined,
    message: words(message),
    fix: fix && words(fix),
  };
}

function doubtData({ kind, code, services = [], message }: Problem, words: Words) {
  return { kind: kind === 'limit' ? 'standing' : 'specific', code, services, message: words(message) };
}

function mistakeData({ places = [], severity, code, message, fix, isMerged, level, services }: Problem, words: Words) {
  return {
    ...places[0],
    severity: releasedSeverity(severity),
    code,
    message: words(message),
    fix: fix && words(fix),
    isRepeated: isMerged,
    ...(level && { isNew: true, services }),
  };
}

function brokenData(problem: ConnectionProblem, words: Words) {
  const { connection, change, cause, isOld, message, fix, otherCodes = [] } = problem;
  const { kind, service, host, leadsTo, fault, question } = connection;
  const texts = { message: words(message), fix: fix ? words(fix) : '' };
  const verdict = { causeKey: cause, isNew: !isOld, level: change?.level, code: change?.code, codes: otherCodes };
  return { kind, service, host, leadsTo, fault, question, ...texts, ...verdict, place: placeOf(problem) };
}

function changeData(problem: ConnectionProblem, words: Words) {
  if (!problem.change) return [];

  const { connection: _, message, fix, ...change } = problem.change;
  const place = change.kind === 'vanished' ? undefined : placeOf(problem);
  return { ...change, message: words(message), fix: fix && words(fix), place };
}

function connectionLists({ compared, problems }: JudgedPlan, words: Words) {
  if (!compared) return { connectionChanges: [] };

  return {
    connections: compared.connections.map((connection) => connectionData(connection, words)),
    brokenConnections: problems.filter(isBrokenConnection).map((problem) => brokenData(problem, words)),
    connectionChanges: problems.filter(isConnectionProblem).flatMap((problem) => changeData(problem, words)),
    connectionNotes: connectionNotes(compared.connections).map(words),
  };
}

/** Returns a plan as programs get it: with places as text, and without the fields that only reports and maps need. */
export function planData(plan: JudgedPlan, words: Words = english) {
  const { compared: _, lookups: __, places: ___, assumptions: ____, limits: _____, ...judged } = plan;
  const { problems, silenced = [], withExamples, ...facts } = judged;
  const examples: { withExamples?: object } = withExamples ? { withExamples: planData(withExamples, words) } : {};

  const data = problems.filter(isDataProblem);
  const notChecked = doubtsAndLimits(plan).map((doubt) => doubtData(doubt, words));
  return {
    ...facts,
    ...examples,
    ...connectionLists(plan, words),
    failures: allOfKind(plan, 'task').map((failure) => failureData(failure, words)),
    leftData: data.filter(({ level }) => level).map((problem) => dataData(problem, words)),
    unusedData: data.filter(({ level }) => !level).map((problem) => dataData(problem, words)),
    warnings: allOfKind(plan, 'effect').map((effect) => effectData(effect, words)),
    flaws: problems.filter(({ kind }) => kind === 'file').map((mistake) => mistakeData(mistake, words)),
    doubts: notChecked.map(({ message }) => message),
    notChecked,
    silencedCount: silenced.length || undefined,
  };
}

/** Returns the problems that have a level or that the gate stops, the worst first. */
export function objectionsTo({ problems }: JudgedPlan, gate: Gate = defaultGate) {
  const objections = problems.filter((one) => !one.isMerged && (one.level || isBlocking(one, { ...gate, accept: [] })));

  return worstLevelFirst(objections).map((problem) => {
    const { code, level = 'warning', services = [], message, fix } = problem;
    const decision = { isAccepted: isAccepted(problem, gate), isBlocking: isBlocking(problem, gate) };
    const texts = { message: english(message), fix: fix && english(fix) };
    return { code, level, service: services[0], services, place: placeOf(problem), ...texts, ...decision };
  });
}

/** Returns the `verdict` of one plan's JSON, or of a folder's. */
export function jsonVerdict(plans: readonly JudgedPlan[]): 'works' | 'fails' | 'not checked' {
  if (plans.some(planFails)) return 'fails';

  return plans.every(planSucceeds) ? 'works' : 'not checked';
}

/** Returns a plan's JSON form, with the verdict, outages and assumptions first. */
export function planReport(plan: JudgedPlan, gate: Gate = defaultGate): object {
  const { stack, refusal, failures, leftData, doubts, notChecked, assumed, assumedImages, ...rest } = planData(plan);
  const { connections = [], brokenConnections: _, connectionNotes: __, ...details } = rest;
  const verdict = jsonVerdict([plan]);
  const outages = outagesOf(plan);
  const objections = objectionsTo(plan, gate);

  return {
    stack,
    verdict,
    refusal,
    failures,
    leftData,
    outages,
    doubts,
    notChecked,
    objections,
    assumed,
    assumedImages,
    connections,
    ...details,
  };
}
