#!/bin/sh
# k6 starts this in place of the browser, with its option `hosts` as a sorted list of rules. k6 takes the closest rule that matches,
# but the browser takes the first, and `*` sorts first. So this reverses the list, and ends it with the rules of browser.ts.
for word; do
  shift
  case $word in
  --host-resolver-rules=*)
    rules=$(printf '%s\n' "${word#*=}" | tr , '\n' | grep -v '^MAP \* ' | LC_ALL=C sort -r | tr '\n' ,)
    word=--host-resolver-rules=$rules$GAMEDAY_BROWSER_RULES
    ;;
  esac
  set -- "$@" "$word"
done
exec "$GAMEDAY_BROWSER" "$@"
