// Writes a plan in its released JSON form, which has a list for each kind of problem.

import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import { english } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { stops, worstLevelFirst } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { firstService, releasedSeverity } from '../../problems/problem';
import { groupProblems } from '../../rules/check/grouping';
import type { DataProblem } from '../../rules/data/left-data';
import { isDataProblem } from '../../rules/data/left-data';
import { isFileProblem } from '../../stack/checks/file-problem';
import { connectionData, connectionNotes } from '../connections/words';
import type { ConnectionProblem } from '../plan/connection-problem';
import { isBrokenConnection, isConnectionProblem } from '../plan/connection-problem';
import { outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import {
  allOfKind,
  countSilenced,
  doubtsAndLimits,
  hasFailure,
  listedIn,
  listedProblems,
  planSucceeds,
} from '../plan/verdict';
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

function dataData(problem: DataProblem, level: string, words: Words) {
  const {
    services: [service],
    volume,
    storage,
    isCertain,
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

/** The repeats of a problem in one file are one entry, if they have the same judgement. */
function groupFileProblems(judgements: readonly Judgement[]): Judgement[] {
  const alike = groupBy(judgements, ({ level, outcome, excuse }) => `${level} ${outcome} ${excuse === 'covered'}`);

  return [...alike.values()].flatMap((same) => {
    const [first] = same;
    if (!first) return [];

    return groupProblems(same.map(({ problem }) => problem).filter(isFileProblem)).map((group) => {
      const services = [...new Set([group, ...group.repeats].flatMap((one) => one.services))];
      return { ...first, problem: { ...group, services } };
    });
  });
}

function fileProblemData({ problem, level, age, excuse }: Judgement, words: Words) {
  const { places = [], severity, code, message, fix, services } = problem;
  return {
    ...places[0],
    severity: releasedSeverity(severity),
    code,
    message: words(message),
    fix: fix && words(fix),
    isRepeated: excuse === 'covered' || undefined,
    ...(level && age === 'new' && { isNew: true, services }),
  };
}

function brokenData({ problem, age }: Judgement, words: Words) {
  if (!isBrokenConnection(problem)) return [];

  const { connection, change, cause, message, fix, otherCodes = [] } = problem;
  const { kind, service, host, leadsTo, fault, question } = connection;
  const texts = { message: words(message), fix: fix ? words(fix) : '' };
  const verdict = {
    causeKey: cause,
    isNew: age !== 'old',
    level: change?.level,
    code: change?.code,
    codes: otherCodes,
  };
  return { kind, service, host, leadsTo, fault, question, ...texts, ...verdict, place: placeOf(problem) };
}

function changeData(problem: ConnectionProblem, words: Words) {
  if (!problem.change) return [];

  const { connection: _, message, fix, ...change } = problem.change;
  const place = change.kind === 'vanished' ? undefined : placeOf(problem);
  return { ...change, message: words(message), fix: fix && words(fix), place };
}

function connectionLists(plan: JudgedPlan, words: Words) {
  const { compared } = plan;
  if (!compared) return { connectionChanges: [] };

  return {
    connections: compared.connections.map((connection) => connectionData(connection, words)),
    brokenConnections: listedIn(plan).flatMap((judgement) => brokenData(judgement, words)),
    connectionChanges: listedProblems(plan)
      .filter(isConnectionProblem)
      .flatMap((problem) => changeData(problem, words)),
    connectionNotes: connectionNotes(compared.connections).map(words),
  };
}

/** Returns a plan as programs get it: with places as text, and without the fields that only reports and maps need. */
export function planData(plan: JudgedPlan, words: Words = english) {
  const { compared: _, lookups: __, places: ___, assumptions: ____, ...judged } = plan;
  const { judgements, withExamples, ...facts } = judged;
  const examples: { withExamples?: object } = withExamples ? { withExamples: planData(withExamples, words) } : {};

  const data = listedIn(plan).flatMap(({ problem, level = 'note' }) =>
    isDataProblem(problem) ? dataData(problem, level, words) : [],
  );
  const fileProblems = judgements.filter(
    ({ isListed, excuse, outcome }) => isListed || (excuse === 'covered' && outcome === 'passes'),
  );
  const notChecked = doubtsAndLimits(plan).map((doubt) => doubtData(doubt, words));
  return {
    ...facts,
    ...examples,
    ...connectionLists(plan, words),
    failures: allOfKind(plan, 'task').map((failure) => failureData(failure, words)),
    leftData: data.filter(({ level }) => level !== 'note'),
    unusedData: data.filter(({ level }) => level === 'note'),
    warnings: allOfKind(plan, 'effect').map((effect) => effectData(effect, words)),
    flaws: groupFileProblems(fileProblems).map((fileProblem) => fileProblemData(fileProblem, words)),
    doubts: notChecked.map(({ message }) => message),
    notChecked,
    silencedCount: countSilenced([plan]) || undefined,
  };
}

/** Returns the problems that have a level or that the gate stops, the worst first. */
export function objectionsTo(plan: JudgedPlan) {
  const objections = listedIn(plan).filter(({ level, outcome }) => level || outcome !== 'passes');
  const ofTrial = objections.filter(({ problem }) => problem.kind !== 'file');

  return worstLevelFirst([...ofTrial, ...groupFileProblems(objections)]).map((judgement) => {
    const { problem, level = 'warning', outcome } = judgement;
    const { code, services = [], message, fix } = problem;
    const decision = { isAccepted: outcome === 'accepted', isBlocking: stops(judgement) };
    const texts = { message: english(message), fix: fix && english(fix) };
    return { code, level, service: services[0], services, place: placeOf(problem), ...texts, ...decision };
  });
}

/** Returns the `verdict` of one plan's JSON, or of a folder's. */
export function jsonVerdict(plans: readonly JudgedPlan[]): 'works' | 'fails' | 'not checked' {
  if (plans.some(hasFailure)) return 'fails';

  return plans.every(planSucceeds) ? 'works' : 'not checked';
}

/** Returns a plan's JSON form, with the verdict, outages and assumptions first. */
export function planReport(plan: JudgedPlan): object {
  const { stack, refusal, failures, leftData, doubts, notChecked, assumed, assumedImages, ...rest } = planData(plan);
  const { connections = [], brokenConnections: _, connectionNotes: __, ...details } = rest;
  const verdict = jsonVerdict([plan]);
  const outages = outagesOf(plan);
  const objections = objectionsTo(plan);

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
