import { stringifyApiJson } from '../../../api/exact-integers';
import { materializeBytes } from '../../../formats/lazy-bytes';
import type { EngineResponse } from '../http';
import { cachedJsonList } from './lasting-json';

/** Returns the bytes of a non-streaming response. JSON ends in a newline, as with Go's encoder. */
export function wholeBody(answer: EngineResponse): Buffer | undefined {
  if (answer.lasting && Array.isArray(answer.json)) return cachedJsonList(answer.json);
  if (answer.json !== undefined) return Buffer.from(`${stringifyApiJson(answer.json)}\n`);
  if (answer.text !== undefined) return Buffer.from(answer.text);
  if (answer.bytes !== undefined) return Buffer.from(materializeBytes(answer.bytes));
  return undefined;
}
