/** Translates a message, if a translator is installed, and fills in `{0}`, `{1}` and so on. */
export type Translate = (message: string, ...values: (string | number | boolean)[]) => string;

export const fillMessagePlaceholders: Translate = (message, ...values) =>
  message.replace(/\{(\d+)\}/g, (whole, index: string) => String(values[Number(index)] ?? whole));

let translate: Translate = fillMessagePlaceholders;

/** Installs the translator, once at startup. Without it, messages stay in English. */
export function useTranslator(translator: Translate): void {
  translate = translator;
}

/**
 * Translates a text for the user. The message must be a literal, because a test finds it in the source. Docker's own
 * states, errors and progress lines aren't translated.
 */
export const t: Translate = (message, ...values) => translate(message, ...values);
