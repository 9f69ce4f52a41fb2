import { shownText } from '../../formats/credentials';
import type { Fix } from '../../problems/fix';
import type { Level } from '../../problems/level';
import type { FileProblem, Message, MessageValue, TextRange } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { findPlaceholder } from '../../stack/compose/rendering';
import type { UnsetVariable } from '../../stack/compose/unknown';
import { hasUnknownPart, readValue } from '../../stack/compose/unknown';
import { scopedName } from '../../stack/convert/namespace';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';

export interface Details {
  /** If true, the editor underlines the entry's key instead of its value. */
  readonly key?: boolean;
  readonly part?: { readonly offset: number; readonly length: number };
  readonly range?: TextRange;
  /** The problem's file, if the path doesn't determine it. */
  readonly source?: StackSource;
  readonly fixes?: readonly Fix[];
  readonly related?: readonly { readonly view?: StackView; readonly path: Path; readonly message: Message }[];
  readonly host?: string;
  /** The key of the service whose image shows the problem, if that is another one. */
  readonly server?: string;
  readonly group?: FileProblem['group'];
  readonly isGeneral?: boolean;
  readonly isAboutCluster?: boolean;
}

/** Hides credentials in a message value, which may quote a command. */
const redacted = (value: MessageValue): MessageValue =>
  typeof value === 'string' && /[ =@]/.test(value) ? shownText(value) : value;

/** Shows each unknown part of a message's values as the file writes it, at best as it does at `path`. */
function spellAsWritten(message: Message, { loaded }: StackView, path: Path): Message {
  if (!hasUnknownPart(message.values)) return message;

  const isHere = (use: UnsetVariable) => path.every((part, index) => use.path[index] === part);
  const unset = [...loaded.unset.filter(isHere), ...loaded.unset].map((use) => ({
    ...use,
    written: findPlaceholder(loaded, use.name) ?? use.written,
  }));
  const spell = (inner: Message): Message => ({
    ...inner,
    values: inner.values.map((value) => {
      if (typeof value === 'number') return value;
      return typeof value === 'string' ? readValue(value, unset).written : value.map(spell);
    }),
  });
  return spell(message);
}

/** Returns the keys below a service. An item `NAME=VALUE` of variables or labels goes by its name. */
function nameSetting(view: StackView, path: Path): string[] {
  const index = path.findIndex((key) => typeof key === 'number');
  if (index < 0) return path.slice(2).map(String);

  const keys = path.slice(2, index).map(String);
  const item =
    keys.at(-1) === 'environment' || keys.at(-1) === 'labels' ? view.at(path.slice(0, index + 1)) : undefined;
  return typeof item === 'string' ? [...keys, ...item.split('=', 1)] : keys;
}

/** Adds the problems of one cause to those of a stack. */
export class Report {
  constructor(
    private readonly cause: Cause,
    private readonly found: FileProblem[],
    private readonly stack: string,
    private readonly showsNote: (code: string) => boolean = () => true,
  ) {}

  /** Returns the keys of the services for which any rule has reported an error so far. */
  servicesWithErrors(): ReadonlySet<string | undefined> {
    const errors = this.found.filter(({ level, services }) => level === 'failure' && services.length > 0);
    return new Set(errors.map(({ entry }) => entry));
  }

  add(view: StackView, path: Path, level: Level, message: Message, details: Details = {}): void {
    const { code } = this.cause;
    if (level === 'note' && !this.showsNote(code)) return;

    const shown = spellAsWritten(message, view, path);
    const range = details.range ?? (details.key ? view.keyRange(path) : view.rangeOf(path, details.part));
    const { name: file, document } = details.source ?? view.sourceOf(path);
    this.found.push({
      kind: 'file',
      stack: this.stack,
      services: path[0] === 'services' && path.length > 1 ? [scopedName(this.stack, String(path[1]))] : [],
      places: [{ file, line: document.position(range.start).line }],
      file,
      range,
      level,
      code,
      message: { ...shown, values: shown.values.map(redacted) },
      ...(path.length > 1 && { entry: String(path[1]) }),
      ...(path[0] === 'services' && { setting: nameSetting(view, path) }),
      ...(details.host && { host: details.host }),
      ...(details.server && { server: scopedName(this.stack, details.server) }),
      ...(details.group && { group: details.group }),
      fixes: (details.fixes ?? [])
        .filter(({ steps }) => steps.length > 0 && !hasUnknownPart(steps))
        .map((fix) => ({ ...fix, title: spellAsWritten(fix.title, view, path) })),
      related: (details.related ?? []).map(({ view: other = view, path: where, message: note }) => ({
        file: other.sourceOf(where).name,
        range: other.keyRange(where),
        message: spellAsWritten(note, other, where),
        entry: String(where[1]),
      })),
      isGeneral: details.isGeneral ?? false,
      isAboutCluster: details.isAboutCluster ?? false,
    });
  }
}
