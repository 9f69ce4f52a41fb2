// Regular expressions that recognize docker command lines.

/** Matches `docker` and the global options before its subcommand. */
export const dockerLinePattern = String.raw`^docker(?: (?:-H|-c|-l|--host|--context|--config|--log-level)[ =]\S+| -\S+)*`;
export const composeLinePattern = String.raw`^docker[ -]compose(?: (?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[ =]\S+| -\S+)*`;

/** Matches the options of `docker run` that don't take the next argument as their value. */
const alone = String.raw`(?:-[iPqtT]+|-\w[^a-z ]\S*|--\S+=\S*|--(?:build|init|interactive|no-\S+|privileged|publish-all|quiet\S*|read-only|remove-orphans|rm|service-ports|tty|use-aliases)) `;

/** Asserts that there is no `-d` before the image. A `-d` after the image belongs to the container's program. */
export const notDetached = String.raw`(?!(?:${alone}|(?!${alone})-\S+ \S+ )*(?:-[a-z]*d|--detach))`;

export const attachedStartPattern = 'start (?:.* )?(?:-i?a|--attach)';

/** Joins a command into one line, replacing whitespace inside arguments with `_` so that spaces only separate them. */
export const matchableLine = (argv: readonly string[]): string =>
  argv.map((word) => `${word.replace(/\s|^$/g, '_')} `).join('');

/** Matches the docker commands that wait for a container's program to exit. */
export const waitsForContainerPattern = new RegExp(
  `${dockerLinePattern} (?:container )?(?:run ${notDetached}|${attachedStartPattern}|wait )|${composeLinePattern} run ${notDetached}`,
);
