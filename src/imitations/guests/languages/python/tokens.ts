/** Strings, comments, names, brackets and all else, in this order. */
export const tokens = /("""|''')[\s\S]*?\1|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#[^\n]*|[\w.]+|\s+|./gs;
