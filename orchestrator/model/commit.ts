/** Where a Git repository was when a run started. */
export interface Commit {
  readonly hash: string;
  /** Whether tracked files had uncommitted changes; absent if Git did not say. */
  readonly isDirty?: boolean;
}
