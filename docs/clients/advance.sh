#!/usr/bin/env bash
# Completes a flow: advance.sh FLOW AMOUNT. Safe to rerun.
set -euo pipefail

producer=${PRODUCER_URL:-http://127.0.0.1:8081}
flow=$1 amount=$2
steps=(reserved confirmed released)
answer=$(mktemp)
trap 'rm "$answer"' EXIT

# Prints the status and the flow's seq. Curl retries transient failures; the event_id makes that safe.
ask() {
  curl --silent --show-error --max-time 40 --retry 8 --retry-all-errors \
    --output "$answer" --write-out '%{http_code} %header{etag}' "$producer/flows/$flow$1" "${@:2}"
}

while read -r _ seq <<<"$(ask '')" && seq=${seq//\"/} && ((${seq:=0} < 3)); do
  step=${steps[seq]}
  read -r status _ <<<"$(ask /advance --json "{
    \"event_id\": \"$flow-$step\", \"expected_seq\": $seq, \"kind\": \"$step\", \"payload\": {\"amount\": $amount}}")"
  case $status in
    20?) echo "$step is committed" ;;
    412) ;; # stale: reread the flow
    *) cat "$answer" >&2; exit 1 ;; # not retryable
  esac
done

ask '?wait=applied:3' >/dev/null
sed -E 's/.*"committed":([0-9]+),"accepted":([0-9]+),"applied":([0-9]+).*/\1 committed, \2 accepted, \3 applied\n/' "$answer"
