#!/bin/sh
# Writes or updates one comment on each open pull request whose head is $HEAD_SHA. Usage: ci/comment.sh FOLDER_OF_ARTIFACTS
# A fork may have made the artifacts, so they are only read as text, and do not say where the comment goes.
set -eu
export MARK='<!-- gameday -->'
body=$(mktemp)
trap 'rm -f "$body"' EXIT
{
  printf '%s\n[Checks](%s): **%s**. The code of this pull request wrote the text below.\n\n' "$MARK" "$RUN_URL" "$CONCLUSION"
  # It must mention nobody, and a comment has at most 65,536 characters.
  find "$1" -type f -name summary.md -exec cat {} + | sed 's/@/@ /g' | head -c 60000
} >"$body"
api="repos/$GITHUB_REPOSITORY"
numbers=$(gh api "$api/pulls?per_page=100" --paginate --jq '.[] | select(.head.sha == env.HEAD_SHA) | .number')
for number in $numbers; do
  ids=$(gh api "$api/issues/$number/comments" --paginate \
    --jq '.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARK))) | .id')
  if [ -z "$ids" ]; then gh api "$api/issues/$number/comments" --silent --field "body=@$body"; fi
  for id in $ids; do gh api "$api/issues/comments/$id" --silent --method PATCH --field "body=@$body"; done
done
