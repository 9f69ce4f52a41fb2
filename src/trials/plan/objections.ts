// Lists what speaks against a change, and decides which of these objections stop it.

import { causeCodesFor } from '../../diagnosis/causes';
import type { FileLine } from '../../formats/file-line';
import { scopedName } from '../../stack/convert/namespace';
import type { ConnectionChange } from '../connections/compare';
import type { PlanCode } from './codes';
import { objectionPageOf } from './codes';
import { lineOfService } from './places';
import type { Plan } from './plan';
import { brokenConnectionsOf, otherConnectionChanges } from './verdict';

/** The levels of objections, worst first. `failure` and `harm` rest on evidence, and `doubt` on its lack. */
export const levels = ['failure', 'harm', 'doubt'] as const;
export type Level = (typeof levels)[number];

export interface Objection {
  readonly code: PlanCode;
  readonly level: Level;
  /** The first of `services`. */
  readonly service?: string | undefined;
  readonly services: readonly string[];
  readonly place?: FileLine | undefined;
  readonly message: string;
  readonly fix?: string | undefined;
}

/** The user's choice of the objections that stop a deployment. */
export interface Gate {
  /** The mildest level that stops it. */
  readonly failOn: Level;
  /** The accepted objections, each as `CODE` or `CODE:SERVICE`. */
  readonly accept: readonly string[];
  /** True if the user wrote `--strict`, so that messages name that option. */
  readonly isStrict?: boolean | undefined;
}

export const defaultGate: Gate = { failOn: 'failure', accept: [] };

interface RaisedObjection {
  readonly objection: Objection;
  /** The entry of the plan that raises the objection. For a refusal, it is the plan itself. */
  readonly entry: object;
  /** The kind of objection, as a clause for the headline. */
  readonly summary: string;
  /** The codes that other tools use for the same problem. */
  readonly otherCodes?: readonly string[];
}

export interface Ruling extends RaisedObjection {
  readonly isAccepted: boolean;
  readonly isBlocking: boolean;
}

const refusedCode = 'refused';
const acceptance = /^[a-z][a-z\d-]*(:[^\s:]+)?$/;

/** Reads the options `--fail-on`, `--strict` and `--accept`. Throws an Error if they are wrong. */
export function gateOf(options: { failOn?: string; strict?: boolean; accept?: readonly string[] }): Gate {
  const { strict, failOn = strict ? 'doubt' : 'failure' } = options;
  const level = levels.find((name) => name === failOn);
  if (!level) throw new Error(`--fail-on takes failure, harm or doubt, not "${failOn}"`);
  if (strict && level !== 'doubt')
    throw new Error(`--strict means --fail-on doubt, and contradicts --fail-on ${level}`);

  const accept = (options.accept ?? []).flatMap((list) => list.split(',')).map((text) => text.trim());
  for (const text of accept) {
    if (!acceptance.test(text))
      throw new Error(`--accept takes CODE or CODE:SERVICE, such as data-left-behind:shop_db, not "${text}"`);
    if (text.split(':')[0] === refusedCode) throw new Error("--accept can't accept a deployment that Docker refuses");
  }

  return { failOn: level, accept, isStrict: strict };
}

/** Returns everything that speaks against a change, worst first. */
export const objectionsTo = (plan: Plan): Objection[] => rulingsOn(plan).map(({ objection }) => objection);

/** Returns the objections for which the exit status is 1. */
export const blockingObjections = (plan: Plan, gate: Gate): Objection[] =>
  rulingsOn(plan, gate)
    .filter(({ isBlocking }) => isBlocking)
    .map(({ objection }) => objection);

/** Returns a plan's objections, worst first, each with the gate's decision. */
export function rulingsOn(plan: Plan, { failOn, accept }: Gate = defaultGate): Ruling[] {
  const rank = ({ objection }: RaisedObjection) => levels.indexOf(objection.level);

  return [...raisedBy(plan)]
    .sort((a, b) => rank(a) - rank(b))
    .map((raised) => {
      const isAccepted = subjectsOf(raised).every((service) =>
        accept.some((text) => accepts(text, codesOf(raised), service, plan.stack)),
      );
      const { place = lineOfService(plan, raised.objection.service) } = raised.objection;
      const objection = { ...raised.objection, place };
      return { ...raised, objection, isAccepted, isBlocking: !isAccepted && rank(raised) <= levels.indexOf(failOn) };
    });
}

/** Returns the lines for standard error: why the gate stops deployments that Docker would make, and idle acceptances. */
export function gateMessages(plans: readonly Plan[], gate: Gate): string[] {
  const reasons = new Set<string>();
  const idle = new Set(gate.accept);

  for (const plan of plans) {
    const rulings = rulingsOn(plan, gate);
    const blocking = rulings.filter(({ isBlocking }) => isBlocking);
    if (blocking[0]?.objection.level !== 'failure') for (const { summary } of blocking) reasons.add(summary);

    for (const text of idle) {
      const isUsed = (ruling: Ruling) =>
        subjectsOf(ruling).some((service) => accepts(text, codesOf(ruling), service, plan.stack));
      if (rulings.some(isUsed)) idle.delete(text);
    }
  }

  const option = gate.isStrict ? '--strict' : `--fail-on ${gate.failOn}`;
  const messages = [...idle].map((text) => `--accept ${text} matches no objection`);
  if (reasons.size > 0) messages.unshift(`${option}: ${[...reasons].join('; ')}`);
  return messages;
}

/** An objection without services has one nameless subject, which only its bare code accepts. */
const subjectsOf = ({ objection: { services } }: RaisedObjection) => (services.length > 0 ? services : ['']);

const codesOf = ({ objection, otherCodes = [] }: RaisedObjection): string[] => [objection.code, ...otherCodes];

/** True if `CODE[:SERVICE]` accepts a problem with these codes for one service. The stack's prefix may be left out. */
export function accepts(text: string, codes: readonly string[], service: string, stack: string | undefined): boolean {
  const [code = '', name = service] = text.split(':');
  if (name !== service && (stack === undefined || scopedName(stack, name) !== service)) return false;

  const spellings = [code, ...causeCodesFor('doctor', code), ...causeCodesFor('check', code)];
  return spellings.some((spelling) => codes.includes(spelling));
}

type Entry = Pick<Objection, 'message'> & Partial<Pick<Objection, 'service' | 'services' | 'place' | 'fix'>>;

function raise(entry: Entry, level: Level, code: PlanCode, summary: string, place = entry.place): RaisedObjection {
  const { service, services = service === undefined ? [] : [service], message, fix } = entry;
  const objection = { code, level, service: services[0], services, place, message, fix: fix || undefined };
  return { objection, entry, summary };
}

const changeSummaries: Partial<Record<ConnectionChange['kind'], string>> = {
  lost: 'a connection loses its server',
  mismatched: 'a port no longer matches its server',
};

function* raisedBy(plan: Plan): Generator<RaisedObjection> {
  const { refusal, failures = [], warnings = [], leftData = [], flaws = [], notChecked = [] } = plan;

  if (refusal !== undefined)
    yield { ...raise({ message: refusal }, 'failure', refusedCode, 'the deployment would be refused'), entry: plan };
  for (const failure of failures) yield raise(failure, 'failure', failure.code, 'the deployment would fail');

  for (const data of leftData) {
    const level = data.level === 'doubt' ? 'doubt' : 'harm';
    const isSure = data.isCertain && level === 'harm';
    yield raise(data, level, 'data-left-behind', isSure ? 'data stays behind' : 'data may stay behind');
  }

  for (const broken of brokenConnectionsOf(plan, true)) {
    const { level = 'harm', code = 'broken-connection', codes } = broken;
    yield { ...raise(broken, level, code, 'a connection would fail'), otherCodes: codes };
  }
  for (const change of otherConnectionChanges(plan)) {
    const summary = changeSummaries[change.kind] ?? 'a connection is no longer checked';
    if (change.level) yield raise(change, change.level, change.code, summary);
  }

  for (const warning of warnings) {
    const page = objectionPageOf(warning.code);
    if (page) yield raise(warning, page.level, warning.code, page.clause ?? page.title.toLowerCase());
  }

  for (const flaw of flaws.filter(({ isNew, isRepeated }) => isNew && !isRepeated))
    yield raise(flaw, 'harm', flaw.code, 'the change brings in an error of check', {
      file: flaw.file,
      line: flaw.line,
    });

  for (const doubt of notChecked.filter(({ kind }) => kind === 'specific'))
    yield raise(doubt, 'doubt', doubt.code, 'the plan has a specific doubt');
}
