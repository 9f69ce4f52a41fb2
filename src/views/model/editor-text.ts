import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import { t } from './l10n';

function editorWording(message: Message): Message {
  const { text, values } = message.inEditor ?? message;
  return { text, values: values.map((value) => (typeof value === 'object' ? value.map(editorWording) : value)) };
}

/** Translates a message, and prefers the wording that it has for the editor. */
export const editorText = (message: Message): string => formatMessage(editorWording(message), t);
