import * as vscode from 'vscode';
import type { SecretSpec } from '../../api';
import { hiddenValue, shownText } from '../../formats/credentials';
import { quoteIfNeeded } from '../../formats/words';
import { toBase64 } from '../../simulation/runtime/base64';
import { t } from '../../views/model/l10n';
import type { WizardQuestion } from '../wizard/wizard';
import type { DockerCommand, Flag } from './docker-command';
import { dockerCommand, toKeyValueStrings } from './docker-command';

export type ContentKind = 'secret' | 'config';

export interface ContentForm {
  readonly name: string;
  readonly source: 'typed' | 'editor' | 'file';
  readonly text: string;
  readonly file?: vscode.Uri;
}

/** Builds the form from a program's fields: `name`, and `data` or `file`. */
export function contentFormOf(
  { name, data, file }: Readonly<Record<string, unknown>>,
  defaultName: string,
): ContentForm {
  const form = { name: String(name ?? defaultName), text: String(data ?? '') };
  return typeof file === 'string'
    ? { ...form, source: 'file', file: vscode.Uri.file(file) }
    : { ...form, source: 'typed' };
}

export function nameQuestion<S extends { readonly name: string }>(
  taken: readonly string[],
  prompt: string,
): WizardQuestion<S> {
  return {
    kind: 'input',
    title: t('Name'),
    prompt,
    value: ({ name }) => name,
    check(name) {
      if (taken.includes(name)) return t('{0} exists already. Choose another name.', name);
      return /^[a-z\d]([\w.-]*[a-z\d])?$/i.test(name)
        ? undefined
        : t('Use letters, digits, ".", "-" and "_". Start and end with a letter or digit.');
    },
    write: (name, form) => ({ ...form, name }),
    blame: /name|already exists/,
  };
}

export function contentQuestions(kind: ContentKind): WizardQuestion<ContentForm>[] {
  const open = vscode.window.activeTextEditor?.document;
  return [
    {
      kind: 'pick',
      title: t('Content'),
      prompt: t('Choose the source of the content for the secret or config'),
      items: () => [
        { label: t('Type the content as one line'), value: 'typed', icon: 'edit' },
        { label: t('Choose a file…'), value: 'file', icon: 'folder-opened' },
        ...(open
          ? [
              {
                label: t('Use the text in the editor'),
                description: vscode.workspace.asRelativePath(open.uri),
                value: 'editor',
                icon: 'file',
              },
            ]
          : []),
      ],
      value: ({ source }) => [source],
      write: ([source], form) => ({
        ...form,
        source: source as ContentForm['source'],
        text: open && source === 'editor' ? open.getText() : '',
      }),
    },
    {
      kind: 'input',
      title: t('Content'),
      prompt: t('Enter the content as one line. Swarmscope adds no newline at its end.'),
      password: kind === 'secret',
      when: ({ source }) => source === 'typed',
      value: ({ text }) => text,
      check: (text) => (text === '' ? t('The content can’t be empty.') : undefined),
      write: (text, form) => ({ ...form, text }),
    },
  ];
}

/** The largest content that an engine accepts, in KB. */
const limits = { secret: 500, config: 1_000 };

/** Returns the content in base64. Prompts for the file if the form names none. */
export async function readFormContent(kind: ContentKind, { source, text, file }: ContentForm): Promise<string> {
  const uri = source === 'file' ? (file ?? (await vscode.window.showOpenDialog())?.[0]) : undefined;
  if (source === 'file' && !uri) throw new Error(t('No file was chosen.'));
  const size = uri ? (await vscode.workspace.fs.stat(uri)).size : text.length;
  if (size > limits[kind] * 1_024) throw new Error(t('The content is larger than the limit of {0} KB.', limits[kind]));
  const bytes = uri ? await vscode.workspace.fs.readFile(uri) : new TextEncoder().encode(text);
  return toBase64(bytes);
}

/** Returns the `docker secret create` or `docker config create` command, with the labels and templating of `like`. */
export function contentCommand(
  kind: ContentKind,
  { name, source, text }: ContentForm,
  like?: SecretSpec,
): DockerCommand {
  const flags = toKeyValueStrings(like?.Labels).map((label): Flag => ['label', label]);
  if (like?.Templating?.Name) flags.push(['template-driver', like.Templating.Name]);
  const create = dockerCommand(`${kind} create`, flags, name || 'NAME', text === '' ? 'FILE' : '-');
  if (text === '') return create;
  const shown = kind === 'config' && source === 'typed' ? shownText(text) : hiddenValue;
  return {
    text: `printf %s ${quoteIfNeeded(text)} | ${create.text}`,
    shown: `printf %s ${quoteIfNeeded(shown)} | ${create.shown}`,
  };
}
