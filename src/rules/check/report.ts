import { shownText } from '../../formats/credentials';
import type { Severity } from '../../problems/problem';
import type { FileProblem, Fix, Message, MessageValue, TextRange } from '../../stack/checks/diagnostic';
import { english } from '../../stack/checks/diagnostic';
import type { StackView } from '../../stack/checks/stack-view';
import { unsetText } from '../../stack/compose/interpolate';
import type { StackSource } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';
import { completeTextFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';

export interface Details {
  /** If true, the diagnostic underlines the entry's key instead of its value. */
  readonly key?: boolean;
  readonly part?: { readonly offset: number; readonly length: number };
  readonly range?: TextRange;
  /** The finding's file, if the path doesn't determine it. */
  readonly source?: StackSource;
  readonly fixes?: readonly Fix[];
  readonly related?: readonly { readonly view?: StackView; readonly path: Path; readonly message: Message }[];
  readonly host?: string;
  readonly group?: FileProblem['group'];
  readonly isGeneral?: boolean;
  readonly isAboutCluster?: boolean;
}

/** Hides credentials in a message value, which may quote a command. */
const redacted = (value: MessageValue): MessageValue =>
  typeof value === 'string' && /[ =@]/.test(value) ? shownText(value) : value;

export class Report {
  readonly found: FileProblem[] = [];
  /** The services that have an error, including errors that depend on an unset variable. */
  readonly refused = new Set<string>();

  constructor(
    private readonly stack: string,
    private readonly showsNote: (code: string) => boolean = () => true,
  ) {}

  add(view: StackView, path: Path, severity: Severity, code: string, message: Message, details: Details = {}): void {
    if (severity === 'error' && path[0] === 'services') this.refused.add(String(path[1]));
    if (severity === 'note' && !this.showsNote(code)) return;
    // Drops findings that quote an unset variable, whose real value is unknown.
    if (english(message).includes(unsetText)) return;
    const range = details.range ?? (details.key ? view.keyRange(path) : view.rangeOf(path, details.part));
    const { name: file, document } = details.source ?? view.sourceOf(path);
    this.found.push({
      kind: 'file',
      stack: this.stack,
      services: path[0] === 'services' && path.length > 1 ? [scopedName(this.stack, String(path[1]))] : [],
      places: [{ file, line: document.position(range.start).line }],
      file,
      range,
      severity,
      code,
      message: { ...message, values: message.values.map(redacted) },
      ...(path.length > 1 && { entry: String(path[1]) }),
      ...(details.host && { host: details.host }),
      ...(details.group && { group: details.group }),
      fixes: (details.fixes ?? [])
        .filter(({ edits }) => edits.length > 0)
        .flatMap((fix) => (fix.file === undefined ? completeTextFix(fix, document, path) : fix)),
      related: (details.related ?? []).map(({ view: other = view, path: where, message: note }) => ({
        file: other.sourceOf(where).name,
        range: other.keyRange(where),
        message: note,
        entry: String(where[1]),
      })),
      isGeneral: details.isGeneral ?? false,
      isAboutCluster: details.isAboutCluster ?? false,
    });
  }
}
