// Lists the problems of an analysis that stops after the rules.
import { english } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { FileProblem } from '../../stack/checks';
import type { LoadedStack } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';

interface CheckedStack {
  readonly stack: string;
  readonly written: LoadedStack;
  readonly diagnostics: readonly FileProblem[];
}

const levelOfSeverity = { error: 'failure', warning: 'doubt', note: undefined } as const;

/** An error is a failure, and a warning is a doubt. A note has no level. */
export function problemsOfRules({ stack, written, diagnostics }: CheckedStack): Problem[] {
  const documents = new Map(written.sources.map(({ name, document }) => [name, document]));

  return diagnostics.map((source) => {
    const { file, range, code, severity, entry: subject = '', host, group, message, fixes } = source;
    const level = levelOfSeverity[severity];
    return {
      source,
      stack,
      code,
      level,
      kind: level ?? 'doubt',
      services: Object.hasOwn(written.config.services, subject) ? [scopedName(stack, subject)] : [],
      subject: host ?? group?.name ?? subject,
      places: [{ file, line: documents.get(file)?.position(range.start).line ?? 1 }],
      message: english(message),
      fix: fixes[0] && english(fixes[0].title),
    };
  });
}
