/** Matches one Python token: a string, a comment, a dotted name, whitespace or any other character, in this order. */
export const pythonTokens = /("""|''')[\s\S]*?\1|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#[^\n]*|[\w.]+|\s+|./gs;
