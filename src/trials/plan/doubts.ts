// The doubts that a trial has about its own assumptions.
import type { Message } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { doubtOf } from '../../rules/on-copy';

export const specificDoubt = (code: string, service: string, message: Message): Problem =>
  doubtOf({ code }, [service], message);
