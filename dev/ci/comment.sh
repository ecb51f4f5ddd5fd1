#!/bin/sh
# Writes or updates one comment on each open pull request whose head is $HEAD_SHA. Usage: dev/ci/comment.sh FOLDER_OF_ARTIFACTS
# Each artifact, such as a leg of a matrix, has a section, and those with a failure come first.
# A fork may have made the artifacts, so they are only read as text, and do not say where the comment goes.
set -eu
export MARK='<!-- gameday -->'
body=$(mktemp)
trap 'rm -f "$body" "$body.list"' EXIT
# A line break in the name of a folder would put any file of this machine on the list.
find "$1" -type f -name summary.md ! -path '*
*' | while IFS= read -r file; do
  case $(head -n 1 "$file") in
    *': fail -->' | *': error -->') rank=0 ;;
    *': pass -->' | *': skipped -->') rank=2 ;;
    *) rank=1 ;;
  esac
  printf '%s %s\n' "$rank" "$file"
done | LC_ALL=C sort >"$body.list"
# A comment has at most 65,536 characters. Each artifact gets its share, so that no failure pushes another one out.
count=$(wc -l <"$body.list")
share=$((60000 / (count > 0 ? count : 1) - 200))
{
  printf '%s\n[Checks](%s): **%s**. The code of this pull request wrote the text below.\n' "$MARK" "$RUN_URL" "$CONCLUSION"
  while read -r _ file; do
    printf '\n## %s\n\n' "$(basename "$(dirname "$file")" | tr -cd 'A-Za-z0-9._-' | head -c 100)"
    # It must mention nobody.
    sed -e '/^<!-- gameday: passed runs -->$/,$d' -e 's/@/@ /g' "$file" | LC_ALL=C awk -v left="$share" '
      (left -= length($0) + 1) < 0 { print (folded > 0 ? "\n</details>\n" : "") "\nThe rest is in the artifact."; exit }
      /^<details>/ { folded++ }
      /^<\/details>/ { folded-- }
      { print }'
  done <"$body.list"
} >"$body"
api="repos/$GITHUB_REPOSITORY"
numbers=$(gh api "$api/pulls?per_page=100" --paginate --jq '.[] | select(.head.sha == env.HEAD_SHA) | .number')
for number in $numbers; do
  ids=$(gh api "$api/issues/$number/comments" --paginate \
    --jq '.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARK))) | .id')
  if [ -z "$ids" ]; then gh api "$api/issues/$number/comments" --silent --field "body=@$body"; fi
  for id in $ids; do gh api "$api/issues/comments/$id" --silent --method PATCH --field "body=@$body"; done
done
