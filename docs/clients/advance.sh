#!/usr/bin/env bash
# Completes a flow: advance.sh FLOW AMOUNT. Safe to rerun.
set -euo pipefail

producer=${PRODUCER_URL:-http://127.0.0.1:8081}
flow=$1 amount=$2
kinds=(reserved confirmed released)
response=$(mktemp)
trap 'rm "$response"' EXIT

# Prints the status and the flow's seq. Curl retries transient failures; the event_id makes that safe.
send() {
  curl --silent --show-error --max-time 40 --retry 8 --retry-all-errors \
    --output "$response" --write-out '%{http_code} %header{etag}' "$producer/flows/$flow$1" "${@:2}"
}

while read -r _ seq <<<"$(send '')" && seq=${seq//\"/} && ((${seq:=0} < 3)); do
  kind=${kinds[seq]}
  read -r status _ <<<"$(send /advance --json "{
    \"event_id\": \"$flow-$kind\", \"expected_seq\": $seq, \"kind\": \"$kind\", \"payload\": {\"amount\": $amount}}")"
  case $status in
    20?) echo "$kind is committed" ;;
    412) ;; # stale: reread the flow
    *) cat "$response" >&2; exit 1 ;; # not retryable
  esac
done

send '?wait=applied:3' >/dev/null
sed -E 's/.*"committed":([0-9]+),"accepted":([0-9]+),"applied":([0-9]+).*/\1 committed, \2 accepted, \3 applied\n/' "$response"
