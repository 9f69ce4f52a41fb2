// Patterns for the command lines of docker.

/** `docker`, with its own options in front of a command. */
export const docker = String.raw`^docker(?: (?:-H|-c|-l|--host|--context|--config|--log-level)[ =]\S+| -\S+)*`;
export const compose = String.raw`^docker[ -]compose(?: (?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[ =]\S+| -\S+)*`;

/** Options of `run` whose value, if they have one, isn't the next word. */
const alone = String.raw`(?:-[iPqtT]+|-\w[^a-z ]\S*|--\S+=\S*|--(?:build|init|interactive|no-\S+|privileged|publish-all|quiet\S*|read-only|remove-orphans|rm|service-ports|tty|use-aliases)) `;

/** Only words before the image count: `-d` behind it is for the container's program. */
export const notDetached = String.raw`(?!(?:${alone}|(?!${alone})-\S+ \S+ )*(?:-[a-z]*d|--detach))`;

export const attached = 'start (?:.* )?(?:-i?a|--attach)';

/** A command as one line in which blanks part its words alone. */
export const lineOf = (argv: readonly string[]): string =>
  argv.map((word) => `${word.replace(/\s|^$/g, '_')} `).join('');

/** Commands that wait for the end of what they run in a container. */
export const awaiting = new RegExp(
  `${docker} (?:container )?(?:run ${notDetached}|${attached}|wait )|${compose} run ${notDetached}`,
);
