#!/usr/bin/env bash
# A container engine where none answers: `engine.sh start` starts Debian's dockerd (as root), `engine.sh stop` ends the
# one that it started, and puts back what dockerd has changed about this host's network.
set -euo pipefail

repository=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
# shellcheck source=scripts/toolchain.sh
. "$repository/scripts/toolchain.sh"
readonly state=/run/pgbaton-engine

start() {
    ! docker info >/dev/null 2>&1 || return 0
    [ "$(id -u)" -eq 0 ] || refuse "no container engine is running, and only root can start one"
    command -v dockerd >/dev/null || refuse "no container engine is running and dockerd was not found: install docker.io"
    # after an engine that was killed, what was there before it is known already
    [ -d "$state" ] || remember
    local why tries=0
    setsid dockerd --pidfile "$state/pid" >"$state/log" 2>&1 </dev/null &
    until docker info >/dev/null 2>&1; do
        tries=$((tries + 1))
        if [ "$tries" -gt 120 ] || ! kill -0 $! 2>/dev/null; then
            kill $! 2>/dev/null || true
            why=$(tail -n 1 "$state/log")
            put_back
            refuse "failed to start dockerd: $why"
        fi
        sleep 0.5
    done
}

remember() {
    mkdir "$state"
    sysctl net.ipv4.ip_forward >"$state/sysctl"
    local filter bridges
    for filter in iptables ip6tables; do
        # dockerd loads the module by which filters see what crosses a bridge: without it they see nothing
        bridges=net.bridge.bridge-nf-call-$filter
        sysctl "$bridges" >>"$state/sysctl" 2>/dev/null || echo "$bridges = 0" >>"$state/sysctl"
        # a table that nobody has asked for is not saved
        "$filter" -t filter -S >/dev/null
        "$filter" -t nat -S >/dev/null
        "$filter-save" >"$state/$filter"
        # with nftables it is not even then, and dockerd's rules would stay: among them, that nothing is forwarded
        grep -q '^\*filter' "$state/$filter" || printf '*filter\n:FORWARD ACCEPT [0:0]\nCOMMIT\n' >>"$state/$filter"
        grep -q '^\*nat' "$state/$filter" || printf '*nat\nCOMMIT\n' >>"$state/$filter"
    done
}

stop() {
    [ -e "$state/pid" ] || return 0
    local pid
    pid=$(<"$state/pid")
    kill "$pid" 2>/dev/null || true
    while kill -0 "$pid" 2>/dev/null; do
        sleep 0.2
    done
    put_back
}

put_back() {
    local filter
    ip link delete docker0 2>/dev/null || true
    for filter in iptables ip6tables; do
        "$filter-restore" <"$state/$filter"
    done
    sysctl -q -e -p "$state/sysctl"
    rm -r "$state"
}

case ${1:-} in
    start) start ;;
    stop) stop ;;
    *) refuse "usage: engine.sh start|stop" ;;
esac
