/** Reads and writes files within limits, and finds the data directory. */
export { DATA_FOLDER, DataDirectory, JOB_FOLDERS, makeFolder } from './data_directory.ts';
export { K6_LIBRARY, k6Library, writeHomeLibrary } from './home_library.ts';
export { noteWritten, onHousekeepingWarning, onWritten, tidy, tidyAway } from './housekeeping.ts';
export { yamlOf } from './kubernetes_yaml.ts';
export { appendLogMarks, appendStampedLog, type LogMark, readLogMarks } from './log_marks.ts';
export { jsonOrUndefined, orUndefined, textOrEmpty } from './or_undefined.ts';
export { type Choice, type Entry, giveTree, type Owner } from './owned_tree.ts';
export { readText } from './read_text.ts';
export { replaceFile } from './replace_file.ts';
export { keepSecretDigests, recallSecrets } from './secret_digests.ts';
export { type ParsedYaml, parseYaml, YAML_LIMITS } from './yaml_limits.ts';
