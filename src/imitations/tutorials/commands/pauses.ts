/** Milliseconds until the managers have marked a silent node as down, which takes three missed heartbeats. */
export const nodeDownPause = 25_000;
export const settlePause = 3_000;
/** Commands that return before the swarm has reacted, and the milliseconds that a reader waits after each. */
const pauses: readonly (readonly [command: RegExp, pause: number])[] = [
  [/^(?:docker-machine|multipass) (?:delete|kill|restart|rm|start|stop|suspend) /, nodeDownPause],
  [/^docker .*\bswarm (?:ca (?:.* )?--rotate|leave|unlock)(?: |$)/, nodeDownPause],
  // The swarm replaces a task's container after five seconds.
  [/^docker (?:container )?(?:kill|rm|stop) |^docker node (?:remove|rm) (?:.* )?(?:-f|--force)\b/, 6_000],
  [/^docker .*\bnode (?:demote|promote|update) |^docker .*\b(?:service|stack) (?:down|remove|rm) /, 5_000],
  [
    /^docker(?:-compose)? (?:.* )?(?:create|deploy|init|join|kill|restart|rm|rollback|scale|start|stop|up|update)(?: |$)/,
    settlePause,
  ],
  [/^docker (?:container )?run (?:.* )?(?:-[iqt]*d[iqt]*|--detach)(?: |$)/, settlePause],
];

export const pauseAfter = (command: string): number | undefined => pauses.find(([kind]) => kind.test(command))?.[1];

/**
 * Returns the milliseconds to wait after a command at a container's prompt. The reader can't see the tasks' progress
 * there, so it allows time for a pull and a first health check.
 */
export const pauseAtContainerPrompt = (command: string): number =>
  /^docker (?:service create (?:.* )?(?:-d|--detach)|stack deploy) /.test(command)
    ? 40_000
    : (pauseAfter(command) ?? 0);
