// Applies `ignore` and the comments in stack files to a trial's result. They never hide harm to what works today.
import type { FileLine } from '../../formats/file-line';
import { runToCompletion } from '../../formats/steps';
import type { Problem } from '../../problems/problem';
import { codesOf, identityOf } from '../../problems/problem';
import type { FileProblem } from '../../stack/checks';
import { silencedCodes, silencerOf } from '../../stack/checks/silencing';
import { scopedName } from '../../stack/convert/namespace';
import { causeKey } from '../connections/causes';
import type { TriedConnection } from '../connections/connection';
import { connectionCodes } from '../connections/words';
import { plannedConnections } from '../plan/connections';
import type { Plan } from '../plan/plan';
import { problemsOfPlan } from '../problems/of-plan';
import { wordsFor } from '../run/change/result';
import type { AnalysedStack, AnalysisRequest } from './analysis';
import { reportsConnection } from './flaws';
import type { PlaceFinder } from './places';

type LineTest = (code: string, line: number) => boolean;

const lineBreaks = /\r\n?|\n/g;

export class Silencer {
  readonly #ignored: ReadonlySet<string>;
  readonly #texts = new Map<string, string>();
  readonly #tests = new Map<string, LineTest>();
  /** The silenced findings of the rules, with the full names of their services. */
  readonly #findings: readonly { readonly service: string; readonly finding: FileProblem }[];

  constructor(
    stacks: readonly AnalysedStack[],
    private readonly finder: PlaceFinder,
    private readonly request: AnalysisRequest,
  ) {
    this.#ignored = new Set(request.ignore?.flatMap(silencedCodes));
    this.#findings = stacks.flatMap(({ stack, silenced }) =>
      silenced.map((finding) => ({ service: scopedName(stack, finding.entry ?? ''), finding })),
    );
    for (const { name, document } of stacks.flatMap(({ written }) => written.sources))
      this.#texts.set(name, document.text);
  }

  /** Takes the silenced connections out of a plan, and counts them with the silenced `findings` of its files. */
  async dropConnections(plan: Plan, findings: readonly FileProblem[]): Promise<Plan> {
    const { compared } = plan;
    const dropped: TriedConnection[] = [];
    for (const connection of compared?.connections ?? []) if (await this.silences(connection)) dropped.push(connection);

    const repeated = new Set(dropped.flatMap((connection) => this.#findingsAbout(connection)));
    const others = findings.filter((finding) => finding.severity !== 'note' && !repeated.has(finding));
    const silencedCount = new Set(dropped.map(causeKey)).size + others.length || undefined;
    if (!compared || dropped.length === 0) return { ...plan, silencedCount };

    const rest = {
      ...compared,
      connections: compared.connections.filter((connection) => !dropped.includes(connection)),
      changes: compared.changes.filter(({ connection }) => !dropped.includes(connection)),
    };
    return { ...plan, ...plannedConnections(rest, wordsFor(this.request.trial ?? {})), compared: rest, silencedCount };
  }

  /** Marks the other silenced problems of a plan, which must have its places. */
  markProblems(plan: Plan): Plan {
    const silenced = problemsOfPlan(plan)
      .filter((problem) => isStanding(problem, plan) && this.#isMarked(codesOf(problem), problem.places ?? []))
      .map(identityOf);

    return silenced.length > 0
      ? { ...plan, silenced, silencedCount: (plan.silencedCount ?? 0) + silenced.length }
      : plan;
  }

  /** A connection whose earlier state is unknown may work today, so only a new or failing one can be silenced. */
  async silences(connection: TriedConnection): Promise<boolean> {
    const { result, before = 'fails', code = '', service, fault } = connection;
    if (result !== 'fails' || before !== 'fails') return false;
    if (this.#findingsAbout(connection).length > 0) return true;

    const declared = await this.finder.declarationLine(connection);
    const places = [...(declared ? [declared] : []), ...this.finder.serviceLines([service, fault?.service]).values()];
    return this.#isMarked(['broken-connection', code, ...connectionCodes(connection)], places);
  }

  /** True if one of these codes is silenced for a service: at its first line, or at the line where a rule found it. */
  silencesAt(service: string, codes: readonly string[]): boolean {
    const isFound = this.#findings.some((own) => own.service === service && codes.includes(own.finding.code));
    return isFound || this.#isMarked(codes, [...this.finder.serviceLines([service]).values()]);
  }

  #findingsAbout(connection: TriedConnection): FileProblem[] {
    const broken = { ...connection, codes: connectionCodes(connection) };
    return this.#findings
      .filter(({ service }) => service === connection.service || service === connection.fault?.service)
      .flatMap(({ finding }) => (reportsConnection(finding, broken) ? finding : []));
  }

  #isMarked(codes: readonly string[], places: readonly FileLine[]): boolean {
    return codes.some(
      (code) => this.#ignored.has(code) || places.some(({ file, line }) => this.#testOf(file)(code, line)),
    );
  }

  #testOf(file: string): LineTest {
    const test = this.#tests.get(file) ?? lineTestOf(this.#texts.get(file) ?? '');
    this.#tests.set(file, test);
    return test;
  }
}

function lineTestOf(text: string): LineTest {
  const silences = runToCompletion(silencerOf(text));
  const starts = [0, ...[...text.matchAll(lineBreaks)].map((found) => found.index + found[0].length)];

  return (code, line) => {
    const start = starts[line - 1] ?? 0;
    return silences({ code, range: { start, end: start } });
  };
}

/** True for a problem of services that are new or stay as they are, unless it is about their data or connections. */
function isStanding({ kind, services, isConnection, subject }: Problem, plan: Plan): boolean {
  if (kind === 'refusal' || kind === 'data' || isConnection || subject !== undefined) return false;

  const isUntouched = (name: string) =>
    plan.services?.some(({ service, change }) => service === name && (change === 'create' || change === 'none'));
  return services.length > 0 && services.every(isUntouched);
}
