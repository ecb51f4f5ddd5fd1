#!/bin/sh
# k6 starts this in place of the browser, and hands it the option `hosts` as rules such as `MAP shop.test:80 127.0.0.1:8080`.
# k6 takes the closest rule that matches, but the browser takes the first. browser.ts sets the variables.

# An entry with a port comes before one without, a name before a pattern, and a long pattern before a short one.
closest_first() {
  awk '{ print ($2 ~ /:/) * 2000 + ($2 !~ /^\*/) * 1000 + length($2), $0 }' | sort -rn | cut -d ' ' -f 2-
}

for word; do
  shift
  case $word in
  --host-resolver-rules=*)
    rules=$(printf '%s\n' "${word#*=}" | tr , '\n' | grep -vxF "$GAMEDAY_BROWSER_SKIPS" | closest_first | tr '\n' ,)
    word=--host-resolver-rules=$rules$GAMEDAY_BROWSER_RULES
    ;;
  esac
  set -- "$@" "$word"
done
# k6 does not use this proxy, so the run has no entry for it.
unset ALL_PROXY all_proxy
exec "$GAMEDAY_BROWSER" "$@"
