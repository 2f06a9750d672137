# shellcheck shell=bash
# What the tests of a real cluster in this folder share. Their arguments are SOURCE_ROOT BUILD_DIR.
set -eu
shopt -s extglob
root=$1 build=$2
top=$(mktemp -d)
chmod 711 "$top"
export WBCACHE_BUILD=$build

cluster() { "$root/tools/cluster" "$@" --dir "$top/cluster"; }
wbclient() { "$build/wbclient" "$@"; }
get() {
    local address=${WBCACHE_HTTP%%,*}
    { printf 'GET /%s HTTP/1.0\r\n\r\n' "$1" >&4 && cat <&4; } 4<>"/dev/tcp/${address%:*}/${address#*:}"
}
sql() { psql -XAtq "$WBCACHE_DATABASE" "$@"; }
redis() { # the reply to one command
    local address=${WBCACHE_REDIS_PLAIN%%,*}
    { printf '%s\r\nQUIT\r\n' "$1" >&4 && cat <&4; } 4<>"/dev/tcp/${address%:*}/${address#*:}"
}
trap 'cluster destroy >/dev/null; rm -rf "$top"' EXIT

# await WANTED COMMAND...: until the command's output matches the pattern WANTED.
await() {
    local wanted=$1 until=$((SECONDS + 90)) said
    shift
    # shellcheck disable=SC2053 # a pattern
    until said=$("$@" 2>&1 || true) && [[ $said == $wanted ]]; do
        [ $SECONDS -lt $until ] || { printf '%s\nis not %s:\n%s\n' "$*" "$wanted" "$said"; exit 1; }
        sleep 0.1
    done
}
