import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { rewordEngineError } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';
import { plainText } from '../../views/model/markdown';
import type { DockerCommand } from '../forms/docker-command';
import { notify } from '../ui/notify';
import type {
  Answer,
  InputRequest,
  PickItem,
  PickRequest,
  TypedChoice,
  TypeRequest,
  UiRequest,
  WizardUi,
} from './wizard';
import { typedValue } from './wizard';

type Item = vscode.QuickPickItem & Partial<Pick<PickItem, 'value' | 'hint' | 'isFix'>>;

/** Shows a wizard's questions in the editor's quick input, which stays open when it loses the focus. */
export const quickInput: WizardUi = {
  input(request: InputRequest): Promise<Answer<string>> {
    const box = vscode.window.createInputBox();
    const correction = () => request.correct?.(box.value.trim());
    const text = () => (request.password ? box.value : (correction()?.text ?? box.value.trim()));
    const command = () => request.command?.(request.check(text()) === undefined ? text() : undefined);
    configure(box, request, request.command && command);
    if (request.password) maskInput(box);
    const explain = (): void => {
      box.prompt = [request.prompt, commandLine(command())].filter(Boolean).join(' — ');
    };
    box.placeholder = request.placeholder;
    box.value = request.value;
    explain();
    box.onDidChangeValue(explain);
    const validate = (): boolean => {
      const error = request.check(text());
      const problem = error ?? (box.value === request.value ? request.refusal : undefined);
      const corrected = correction();
      const offer = corrected && {
        message: `${corrected.why} ${t('Press Enter to use {0}.', corrected.text)}`,
        severity: vscode.InputBoxValidationSeverity.Info,
      };
      box.validationMessage = problem ? rewordEngineError(problem) : offer;
      return error === undefined;
    };
    // Don't validate an empty box yet, so that its prompt shows first.
    if (request.value !== '' || request.refusal) validate();
    return new Promise((resolve) => {
      const end = (answer: Answer<string>): void => {
        resolve(answer);
        box.dispose();
      };
      box.onDidChangeValue(validate);
      box.onDidAccept(() => {
        if (validate()) end({ go: 'on', value: text() });
      });
      onBack(box, () => end({ go: 'back', draft: box.value }));
      box.onDidHide(() => end({ go: 'away' }));
      box.show();
    });
  },

  pick(request: PickRequest): Promise<Answer<readonly string[]>> {
    const list = vscode.window.createQuickPick<Item>();
    const command = () => {
      const values = (request.many ? list.selectedItems : list.activeItems).flatMap(({ value }) => value ?? []);
      return request.command?.(request.many || values.length > 0 ? values : undefined);
    };
    configure(list, request, request.command && command);
    list.placeholder = request.prompt;
    list.canSelectMany = request.many;
    list.matchOnDescription = true;
    list.items = quickItems(request.items);
    const picked = list.items.filter(({ value }) => value !== undefined && request.picked.includes(value));
    if (request.many) list.selectedItems = picked;
    // Empty `activeItems` would take the focus from the first row, and Enter would do nothing.
    else if (picked.length > 0) list.activeItems = picked;
    if (request.typed) offerTyped(list, request.typed);
    if (request.refusal) list.prompt = errorPrompt(request.refusal);
    else if (request.command) {
      const explain = () => {
        list.prompt = commandLine(command());
      };
      explain();
      (request.many ? list.onDidChangeSelection : list.onDidChangeActive)(explain);
    }
    return new Promise((resolve) => {
      const end = (answer: Answer<readonly string[]>): void => {
        resolve(answer);
        list.dispose();
      };
      list.onDidAccept(() => {
        const highlighted = list.items.length === 1 ? list.items : list.activeItems;
        const chosen = list.selectedItems.length === 0 && request.takesHighlighted ? highlighted : list.selectedItems;
        let values = chosen.flatMap(({ value }) => value ?? []);
        // Read the typed text directly, because the user may press Enter before the list shows a row for it.
        const text = request.typed ? list.value.trim() : '';
        if (text && (values[0] ?? typedValue) === typedValue) values = [typedValue, text];
        if (!request.many && values.length === 0) return;
        const error = request.check(values);
        if (error) list.prompt = errorPrompt(error);
        else end({ go: 'on', value: values });
      });
      onBack(list, () => end({ go: 'back' }));
      list.onDidHide(() => end({ go: 'away' }));
      list.show();
    });
  },

  type(request: TypeRequest): Promise<Answer<TypedChoice>> {
    const list = vscode.window.createQuickPick<Item>();
    /** Returns the row that Enter accepts. The highlighted row may be left over from text typed earlier. */
    const chosen = ([row] = list.activeItems) =>
      list.items.find(({ label, description }) => label === row?.label && description === row.description) ??
      list.items[0];
    // The editor would move a row that resembles the text to the top, where Enter takes it.
    Object.assign(list, { sortByLabel: false });
    const command = () => {
      const picked = chosen()?.value;
      return picked === undefined ? undefined : request.command?.({ text: list.value, picked });
    };
    configure(list, request, request.command && command);
    list.placeholder = request.placeholder;
    list.value = request.value;
    let problem: string | undefined;
    /** The errors of the rows that Enter has refused. The editor may report a row as highlighted only after Enter. */
    const refusals = new Map<string | undefined, string>();
    const explain = (): void => {
      const error = problem ?? refusals.get(chosen()?.value);
      if (error !== undefined) list.prompt = errorPrompt(error);
      else {
        const parts = [plainText(chosen()?.hint ?? request.prompt), list.value && commandLine(command())];
        list.prompt = parts.filter(Boolean).join(' — ');
      }
    };
    const fill = async (): Promise<void> => {
      const text = list.value;
      const items = await Promise.resolve(request.items(text)).catch(messageOf);
      if (text !== list.value) return;
      refusals.clear();
      problem = typeof items === 'string' ? items : text === request.value ? request.refusal : undefined;
      // The items already match the text, so the list must not filter them again.
      list.items = typeof items === 'string' ? [] : quickItems(items).map((item) => ({ ...item, alwaysShow: true }));
      explain();
    };
    let filled = fill();
    list.onDidChangeActive(explain);
    return new Promise((resolve) => {
      const end = (answer: Answer<TypedChoice>): void => {
        resolve(answer);
        list.dispose();
      };
      list.onDidChangeValue(() => {
        filled = fill();
      });
      list.onDidAccept(async () => {
        const selected = list.selectedItems;
        await filled;
        const { value: picked, label, isFix } = chosen(selected) ?? {};
        if (picked === undefined || (isFix && label !== selected[0]?.label)) return;
        const error = request.check(list.value, picked);
        if (!error) return end({ go: 'on', value: { text: list.value, picked } });

        refusals.set(picked, error);
        list.prompt = errorPrompt(error);
      });
      onBack(list, () => end({ go: 'back', draft: { text: list.value, picked: '' } }));
      list.onDidHide(() => end({ go: 'away' }));
      list.show();
    });
  },

  async busy<T>(title: string, work: () => Promise<T>): Promise<T> {
    const box = vscode.window.createInputBox();
    Object.assign(box, {
      title,
      busy: true,
      enabled: false,
      ignoreFocusOut: true,
      prompt: t('Waiting for the engine'),
    });
    // Show the box only if the engine is slow, to avoid flicker.
    const timer = setTimeout(() => box.show(), 300);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      box.dispose();
    }
  },
};

type Box = vscode.InputBox | vscode.QuickPick<Item>;

function onBack(input: Box, back: () => void): void {
  input.onDidTriggerButton((button) => button === vscode.QuickInputButtons.Back && back());
}

function addButton(input: Box, icon: string, tooltip: string, press: () => unknown): void {
  const button = { iconPath: new vscode.ThemeIcon(icon), tooltip };
  input.buttons = [...input.buttons, button];
  input.onDidTriggerButton((pressed) => pressed === button && press());
}

/** Adds a last row while the box has a text. The editor sorts the rows that match the text above it. */
function offerTyped(list: vscode.QuickPick<Item>, label: string): void {
  const { items } = list;
  const row = { ...quickItem({ label, value: typedValue, icon: 'add' }), alwaysShow: true };
  list.onDidChangeValue((text) => {
    const hasText = text.trim() !== '';
    if (hasText !== list.items.includes(row)) list.items = hasText ? [...items, row] : items;
  });
}

function maskInput(box: vscode.InputBox): void {
  box.password = true;
  addButton(box, 'eye', t('Show or Hide the Value'), () => {
    box.password = !box.password;
  });
}

/** The number of a command's characters that a form shows. Copying takes the whole command. */
const maxCommandLength = 320;

function commandLine(command: DockerCommand | undefined): string {
  const shown = command?.shown ?? '';
  return shown && `$ ${plainText(shown.length > maxCommandLength ? `${shown.slice(0, maxCommandLength)}…` : shown)}`;
}

export async function copyCommand({ text, shown }: DockerCommand): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  void notify(
    'information',
    text === shown
      ? t('The command was copied to the clipboard.')
      : t('The command was copied to the clipboard, including its hidden values.'),
  );
}

function configure(input: Box, request: UiRequest, command?: () => DockerCommand | undefined): void {
  input.title = request.title;
  input.ignoreFocusOut = true;
  if (request.steps > 1) {
    input.step = request.step;
    input.totalSteps = request.steps;
  }
  if (request.canGoBack) input.buttons = [vscode.QuickInputButtons.Back];
  if (!command) return;
  addButton(input, 'copy', t('Copy the docker Command'), async () => {
    const made = command();
    if (made) await copyCommand(made);
  });
}

/** Converts items to quick pick rows, with a separator above each group. */
function quickItems(items: readonly PickItem[]): Item[] {
  return items.flatMap((item, index) => {
    const isFirst = item.group !== undefined && item.group !== items[index - 1]?.group;
    const line = { label: item.group ?? '', kind: vscode.QuickPickItemKind.Separator };
    return isFirst ? [line, quickItem(item)] : [quickItem(item)];
  });
}

function quickItem(item: PickItem): Item {
  return {
    label: item.label,
    value: item.value,
    hint: item.hint,
    isFix: item.isFix,
    ...(item.description && { description: item.description }),
    ...(item.detail && { detail: item.detail }),
    ...(item.icon && { iconPath: new vscode.ThemeIcon(item.icon) }),
  };
}

const errorPrompt = (error: string): string => `$(error) ${plainText(rewordEngineError(error))}`;
