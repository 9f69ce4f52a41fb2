// Says where the variables of a deployment come from: a file, or the shell.

type Variables = Readonly<Record<string, string>>;

export interface VariableOrigins {
  /** The variables of the shell and of the files together. */
  readonly values: Variables;
  /** The file of each value that doesn't come from the shell, as the user would write its path. */
  readonly files: Variables;
  /** What the variables would be if the files won over the shell. */
  readonly asStated: Variables;
  /** What they would be for another user on another machine. */
  readonly elsewhere: Variables;
}

/** `PWD` is missing here, because it stands for the checkout, as a relative path does. */
const systemVariable =
  /^(?:USER(?:NAME|PROFILE|DOMAIN)?|LOGNAME|HOME(?:PATH)?|HOST(?:NAME)?|COMPUTERNAME|E?[UG]ID|SHELL|PATH|Path|MAIL|LANG(?:UAGE)?|LC_\w+|TERM|DISPLAY|TMP(?:DIR)?|TEMP|XDG_\w+)$/;

/** True if a login or the system sets this variable without the user. */
export const isSystemVariable = (name: string): boolean => systemVariable.test(name);

/** Gives the system's variables other values. A further digit keeps a number, a name and a path valid. */
export const asOtherUser = (shell: Variables): Variables =>
  Object.fromEntries(
    Object.entries(shell).map(([name, value]) => [name, isSystemVariable(name) ? `${value}0` : value]),
  );
