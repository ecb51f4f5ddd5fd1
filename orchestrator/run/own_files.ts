export { isBelow, ownFilesOf } from '../inputs/system_files.ts';
