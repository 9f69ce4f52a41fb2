// Chooses the broken connections that the preview underlines.
import { groupBy } from '../../../formats/collections';
import type { FileProblem } from '../../../stack/checks';
import type { DeclaredConnection } from '../../../trials/analysis/connections';
import type { Declaration } from '../../../trials/analysis/declaration';
import { explainsConnection } from '../../../trials/analysis/merge';

/** A finding of `check` that the editor underlines. `service` is the full name of its subject. */
export interface CheckUnderline {
  readonly finding: FileProblem;
  readonly service: string;
  readonly place: Declaration;
}

export interface Underline {
  readonly place: Declaration;
  /** Several services may share one declaration, as through an anchor or an env file. */
  readonly connections: readonly DeclaredConnection[];
}

/** Returns one underline for each place with broken connections, unless `check` underlines their problem already. */
export function underlinesFor(
  connections: readonly DeclaredConnection[],
  checked: readonly CheckUnderline[],
): Underline[] {
  const broken = connections.filter(({ result }) => result === 'fails');
  const byPlace = groupBy(broken, ({ declaration }) => JSON.stringify(declaration));

  return [...byPlace.values()].flatMap((same) => {
    const place = same[0]?.declaration;
    if (!place || checked.some((other) => overlaps(other.place, place) && mayExplain(other.finding))) return [];

    const unreported = same.filter((connection) => !checked.some((other) => isSameProblem(other, connection)));
    return unreported.length > 0 ? { place, connections: unreported } : [];
  });
}

/** A warning about something else in the same text, such as its password, doesn't stand for a broken connection. */
const mayExplain = ({ severity, host }: FileProblem): boolean => severity === 'error' || host !== undefined;

const overlaps = (a: Declaration, b: Declaration): boolean =>
  a.file === b.file && a.line === b.line && a.start < b.end && b.start < a.end;

export const isSameProblem = ({ finding, service }: CheckUnderline, connection: DeclaredConnection): boolean =>
  service === connection.service && explainsConnection(finding, connection);
