// Writes a plan as JSON. The manual names each field.

import { fileLineText } from '../../formats/file-line';
import { english } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { byLevel, isMilder } from '../../problems/level';
import { codesOf } from '../../problems/problem';
import { connectionData } from '../connections/words';
import { outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import { doubtsAndLimits, hasFailure, listedIn, listTaskFailures, triedConnections } from '../plan/verdict';
import type { Words } from './report';

export function judgementData(judgement: Judgement, words: Words = english) {
  const { problem, code, level, outcome, services = [], places = [], message, evidence = [], fix, reason } = judgement;
  const codes = [problem, ...(judgement.fileProblems ?? [])].flatMap(codesOf);
  return {
    code,
    otherCodes: [...new Set(codes)].filter((other) => other !== code),
    level,
    isBlocking: stops(judgement),
    isAccepted: outcome === 'accepted',
    service: services[0],
    services,
    place: places[0] && fileLineText(places[0]),
    message: words(message),
    evidence: evidence.map(words),
    fix: fix && words(fix),
    reason: reason && words(reason),
  };
}

/** The levels decide, and not the gate. */
export function toVerdict(judgements: readonly Judgement[], isComplete: boolean) {
  if (judgements.some(({ level }) => level === 'failure')) return 'fails';
  if (judgements.some(({ level }) => level === 'harm')) return 'harms';

  return isComplete ? 'works' : 'not checked';
}

/** Returns the `verdict` of one plan's JSON, or of a folder's. A silenced failure still counts. */
export const jsonVerdict = (plans: readonly JudgedPlan[]) =>
  plans.some(hasFailure) ? 'fails' : toVerdict(plans.flatMap(listedIn), !plans.some(({ isUntried }) => isUntried));

export function planData(plan: JudgedPlan, words: Words = english) {
  const { stack, refusal, assumptions, services = [], rollouts } = plan;
  const toData = (judgement: Judgement) => judgementData(judgement, words);
  const listed = listedIn(plan).sort(byLevel);
  const open = doubtsAndLimits(plan);

  return {
    stack,
    verdict: jsonVerdict([plan]),
    refusal,
    problems: listed.map(toData),
    objections: listed.filter(({ level, outcome }) => !isMilder(level, 'doubt') || outcome !== 'passes').map(toData),
    failures: listTaskFailures(plan).map(toData),
    leftData: listed.filter(({ problem }) => problem.kind === 'data' && problem.level !== 'note').map(toData),
    outages: outagesOf(plan),
    doubts: open.map(({ message }) => words(message)),
    notChecked: open.map((one) => ({ ...toData(one), kind: one.problem.kind === 'limit' ? 'standing' : 'specific' })),
    assumed: assumptions?.map(({ line }) => line),
    services: services.map(({ service, change, isUnknown }) => {
      const { updates, lowest, capacity } = rollouts.find((one) => one.service === service) ?? {};
      return {
        service,
        change: isUnknown ? 'unknown' : change,
        update: updates?.at(-1)?.state,
        lowest,
        running: capacity?.at(-1)?.running,
      };
    }),
    connections: triedConnections(plan).map((connection) => connectionData(connection, words)),
  };
}
