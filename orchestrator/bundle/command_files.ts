/** Finds the paths that a command names, also inside a word: `-javaagent:a.jar`, `-cp a.jar:lib/*`, `sh -c '…'`. Pure. */

const CLASS_PATH =
  /(?:(?<=^|\s)(?:-cp|--?class-?path|--module-path|-pa|-pz)|CLASSPATH|PYTHONPATH|LD_LIBRARY_PATH|\.(?:class|library)\.path)[= ]["']?([^\s"']+)/g;

/** Returns the word itself, and each part of it that may be a path. */
export function pathsIn(word: string): string[] {
  const parts = word.replace(/\b(?!file:)[a-z]+:\/\/\S*/g, '').split(/[\s"'=:;,]+/);
  // A bare `.` inside a word is a shell's command or a full stop, rather than the whole project.
  return [...new Set([word, ...parts.filter((part) => /\w/.test(part)).map((part) => part.replace(/^@/, ''))])];
}

/** Returns the entries of the class paths and library paths in a command or a script. An entry may be a folder. */
export function classPathOf(text: string): string[] {
  return [...text.matchAll(CLASS_PATH)].flatMap(([, list]) => list!.split(/[:;]/)).filter((entry) => entry !== '');
}
