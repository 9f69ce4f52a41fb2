/** Matches a command that gives `localhost` to wget. Alpine's wget then asks `::1`, and tries no other address. */
export const wgetOfLocalhost = /\bwget\s(?:[^|&;]*(?:[\s"'@]|\/\/))?localhost(?![\w.-])/;
