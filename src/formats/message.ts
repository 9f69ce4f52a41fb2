/** A text for people that can still be translated: `{0}`, `{1}` ... stand for the values. */
export interface Message {
  readonly text: string;
  readonly values: readonly MessageValue[];
}

/** Messages within a message are joined by semicolons. */
export type MessageValue = string | number | readonly Message[];

/** The literal is what translations are found by: the test of the translations reads it in the source. */
export function say(text: string, ...values: MessageValue[]): Message {
  return { text, values };
}

/** Puts a message into words; `translate` gives a text in another language and fills its places. */
export function inWords(message: Message, translate: (text: string, ...values: (string | number)[]) => string): string {
  const values = message.values.map((value) =>
    typeof value === 'object' ? value.map((one) => inWords(one, translate)).join('; ') : value,
  );
  return translate(message.text, ...values);
}

/** A message in English. */
export function english(message: Message): string {
  return inWords(message, (text, ...values) =>
    text.replace(/\{(\d+)\}/g, (whole, index: string) => String(values[Number(index)] ?? whole)),
  );
}
