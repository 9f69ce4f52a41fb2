import type { Task } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { mayBeAlpine } from '../simulation/engine/machines/image-system';

/** Matches a command that gives `localhost` to wget. Alpine's wget then asks `::1`, and tries no other address. */
export const wgetOfLocalhost = /\bwget\s(?:[^|&;]*(?:[\s"'@]|\/\/))?localhost(?![\w.-])/;

/**
 * Returns advice for a failing health check that may connect to `::1`. This is a guess: the API shows neither the
 * image's distribution nor the addresses that the server listens on.
 */
export function localhostAdvice({ Spec }: Task): Message | undefined {
  const { Image = '', Healthcheck } = Spec.ContainerSpec ?? {};
  if (!wgetOfLocalhost.test(Healthcheck?.Test?.join(' ') ?? '') || !mayBeAlpine(Image)) return undefined;
  return say(
    "On Alpine, wget connects to ::1 for localhost, which fails if the server listens on IPv4 only. Use 127.0.0.1 in the health check. If the check still fails, read its output on the task's node.",
  );
}
