// Finds the lines of the user's files that a plan's problems point to.

import type { FileLine } from '../../formats/file-line';
import { english } from '../../formats/message';
import { filePlacesIn, placeText } from '../../formats/place';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { StackView } from '../../stack/checks/stack-view';
import { scopedName, shortName } from '../../stack/convert/namespace';
import type { NamedStack } from '../../stack/project/together';
import type { Connection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import { outagesOf } from '../plan/outages';
import type { MountedLine, PlanPlaces } from '../plan/places';
import type { JudgedPlan, Plan, PlanOptions } from '../plan/plan';
import { allOfKind, triedConnections } from '../plan/verdict';
import { declarationOf } from './declaration';

type StackFiles = Pick<PlanOptions, 'stack' | 'loaded' | 'read'>;

/** Captures the service in Docker's refusal, by its full or its short name. */
const refusedService = /\bservice "?([\w.-]+)/;

/** Maps the full name of each service to its stack. */
export function ownersOfServices<Stack extends NamedStack>(stacks: readonly Stack[]): Map<string, Stack> {
  return new Map(
    stacks.flatMap((own) => Object.keys(own.loaded.config.services).map((key) => [scopedName(own.stack, key), own])),
  );
}

/** Finds lines in the files of several stacks, since a change to one stack can break the connections of another. */
export class PlaceFinder {
  readonly #owners: ReadonlyMap<string, StackFiles>;

  /** `shownPath` gets the absolute path of a mounted file. */
  constructor(
    private readonly stacks: readonly StackFiles[],
    private readonly shownPath = (path: string) => path,
  ) {
    this.#owners = ownersOfServices(stacks);
  }

  /** Returns the first line of each of these services that the files have. */
  serviceLines(names: Iterable<string | undefined>): Map<string, FileLine> {
    const lines = new Map<string, FileLine>();
    for (const name of new Set(names)) {
      const owner = this.#owners.get(name ?? '');
      if (!name || !owner) continue;

      const path = ['services', shortName(owner.stack, name)];
      const view = new StackView(owner.loaded, owner.stack);
      const { name: file, document } = view.sourceOf(path);
      lines.set(name, { file, line: document.position(view.keyRange(path).start).line });
    }
    return lines;
  }

  /** Returns a line for a problem of each whole stack: the place that Docker refuses in its plan, or else the first. */
  stackLines(plans: readonly Plan[]): Map<string, FileLine> {
    const lines = new Map<string, FileLine>();
    for (const { stack, refusal } of plans) {
      const loaded = this.stacks.find((files) => files.stack === stack)?.loaded;
      const first = loaded?.sources[0];
      if (!first) continue;

      const refused = refusal === undefined ? undefined : this.#refusedLine(stack, loaded, refusal);
      lines.set(stack, refused ?? { file: first.name, line: 1 });
    }
    return lines;
  }

  #refusedLine(stack: string, { problems: [problem] }: StackFiles['loaded'], refusal: string): FileLine | undefined {
    if (problem) {
      const { name: file, document } = problem.file;
      const { key, value } = document.locate(problem.path);
      return { file, line: document.position((problem.range ?? key ?? value).start).line };
    }

    const [, name = ''] = refusedService.exec(refusal) ?? [];
    const [line] = this.serviceLines([scopedName(stack, name), name]).values();
    return line;
  }

  /** Finds the lines of a trial's problems, outages and connections. */
  async findPlanPlaces(plan: Plan, problems: readonly Problem[]): Promise<PlanPlaces> {
    const { connections = [], changes = [] } = plan.compared ?? {};
    const failing = connections.filter(({ result }) => result === 'fails');

    const declared = new Map<string, FileLine>();
    for (const connection of [...failing, ...changes.map((change) => change.connection)]) {
      const line = await this.declarationLine(connection);
      if (line) declared.set(connectionKey(connection), line);
    }

    const services = this.serviceLines([
      ...problems
        .filter(({ kind, severity }) => (kind === 'file' ? severity !== 'note' : kind !== 'limit'))
        .map(firstService),
      ...outagesOf(plan).map(({ service }) => service),
      ...failing.map(({ fault }) => fault?.service),
    ]);
    return { stack: this.stackLines([plan]).get(plan.stack), services, connections: declared };
  }

  /** Finds the mounted lines that connections and failures mention. */
  async mountedLines(plan: JudgedPlan): Promise<MountedLine[]> {
    const mentioned = [
      ...triedConnections(plan).map(({ service, declaredIn }) => ({ service, declaredIn })),
      ...allOfKind(plan, 'task').flatMap(({ services: [service = ''] = [], message, evidence = [] }) =>
        filePlacesIn([message, ...evidence].map(english).join('\n')).map(({ place }) => ({
          service,
          declaredIn: place,
        })),
      ),
    ];
    const stackFiles = new Set(this.stacks.flatMap(({ loaded }) => loaded.sources).map(({ name }) => name));

    const lines = new Map<string, MountedLine>();
    for (const { service, declaredIn } of mentioned) {
      const mention = placeText(declaredIn);
      const key = `${service} ${mention}`;
      if (declaredIn.kind !== 'file' || declaredIn.line === undefined || lines.has(key)) continue;

      const place = await this.declarationLine({ kind: 'upstream', service, declaredIn, host: '' });
      if (place && !stackFiles.has(place.file)) lines.set(key, { service, mention, place });
    }
    return [...lines.values()];
  }

  async declarationLine(connection: Connection): Promise<FileLine | undefined> {
    const files = this.#owners.get(connection.service);
    const found = files && (await declarationOf(connection, files));
    if (!found) return undefined;

    const isStackFile = files.loaded.sources.some(({ name }) => name === found.file);
    return { file: isStackFile ? found.file : this.shownPath(found.file), line: found.line };
  }
}
