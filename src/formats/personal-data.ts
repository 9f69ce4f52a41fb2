// Hides the personal data that has a form of its own. Names, postal addresses and other free text have none.
import { hiddenValue } from './credentials';

/** A part of the name may be hidden already. A URL's user and `user@host:port` lead to a server, so they don't match. */
const emailAddress =
  /(?<![\p{L}\d._%+-]|:\/\/[\w.:%+()-]{0,200})(?!git@)(?:[\p{L}\d._%+-]|(?<=\p{L})'|\(hidden\)){1,64}(?:@|%40)(?:[\p{L}\d-]{1,63}\.){1,8}\p{L}{2,24}(?![\p{L}\d-]|\.\p{L}|:\d)/gu;

const groupedIban = /\b[A-Z]{2}\d\d(?:[ -][A-Z\d]{4}){2,7}(?:[ -][A-Z\d]{1,4})\b/g;
const plainIban = /\b[a-z]{2}\d\d[a-z\d]{11,30}\b/gi;

const groupedCard = /(?<![\w.-])[2-6]\d{3}([ -])(?:\d{4}\1\d{4}\1\d{4}(?:\1\d{3})?|\d{6}\1\d{4,5})(?![\w-])/g;
/** The first digits and the length rule out timestamps. */
const plainCard = /(?<![a-z\d.-])(?:2[2-7]\d{14}|[3-6]\d{12,18})(?![a-z\d-])/gi;

/** An error often quotes a mistyped number, whose check digits are wrong. */
const mentionsPayment = /(?<!dis|wild)card|iban/i;

export function hidePersonalData(text: string): string {
  const hideIf = (isValid: (number: string) => boolean) => (number: string) =>
    isValid(number) || mentionsPayment.test(text) ? hiddenValue : number;

  return text
    .replace(emailAddress, hiddenValue)
    .replace(groupedIban, hiddenValue)
    .replace(plainIban, hideIf(isIban))
    .replace(groupedCard, hiddenValue)
    .replace(plainCard, hideIf(isCardNumber));
}

/** Applies the check of ISO 13616. */
function isIban(text: string): boolean {
  const digits = [...(text.slice(4) + text.slice(0, 4))].map((character) => Number.parseInt(character, 36));
  return BigInt(digits.join('')) % 97n === 1n;
}

/** Applies Luhn's check. */
function isCardNumber(text: string): boolean {
  const weighted = [...text].reverse().map((digit, place) => Number(digit) * (place % 2 === 1 ? 2 : 1));
  return weighted.reduce((sum, value) => sum + (value > 9 ? value - 9 : value), 0) % 10 === 0;
}
