// Short forms for the edits of a proxy's set-up.

/** Returns an edit that adds lines to one of the set-up's lists. */
export const add =
  (list, ...lines) =>
  (setup) =>
    setup[list].push(...lines);

/** Returns an edit that replaces members of the set-up. */
export const set = (members) => (setup) => Object.assign(setup, members);

export const all =
  (...edits) =>
  (setup) => {
    for (const edit of edits) edit(setup);
  };

/** Returns the lines of a block in braces, as nginx and Caddy write it. */
export const block = (head, lines) => [`${head} {`.trim(), ...lines.map((line) => `  ${line}`), '}'];

/** Every real request has this login. The entry is its line in a file of `htpasswd`. */
export const login = { plain: 'user:password', entry: 'user:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=' };
