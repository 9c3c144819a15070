# A stop ends everything in order: the server first, while its agent still renews the lease and can tell the others
# that it is gone, then the agent, then the guard. A guard that left a writable server behind would leave it unwatched.

# How long the agent may take to give its lease back after its server has ended, and to end itself.
RELEASE=3000
END=10000
# How long the agent may take to accept a stop request.
ACCEPT=2000

# TERM, INT. The steps are taken by the same loop that watches the lease: a shutdown that outlasts the lease is cut off.
ask_stop() {
    stopping=${stopping:-announce}
    wake
}

# A server that pgbaton never started and never held a lease of is somebody else's: it is left alone.
is_ours() {
    if [ -e "$state/detached" ]; then
        is_in_own_unit
        return
    fi
    [ -e "$state/armed" ] || [ -e "$state/started" ]
}

# systemd kills what remains in the unit, so a detached server that pgbaton-release could not move is shut down cleanly.
is_in_own_unit() {
    [ "$PPID" -eq 1 ] && [ -n "${INVOCATION_ID:-}" ] && [ -n "$postmaster" ] || return 1
    unit=`apart grep -om 1 '/[^/]*\.service' "/proc/$$/cgroup"` && apart grep -qF "$unit" "/proc/$postmaster/cgroup"
}

stop_step() {
    clock
    if [ -z "$step_began" ]; then
        step_began=$now
        end_successors
    fi
    spent=$((now - step_began))
    case $stopping in
        announce) announce_stop ;;
        handover) await_handover ;;
        server) stop_server ;;
        release)
            # by the agent, which can tell the others; by this guard when it does not
            if [ ! -e "$state/lease" ]; then
                next_step agent
            elif [ "$spent" -ge "$RELEASE" ] || ! alive "$agent" "$agent_started"; then
                read_lease
                [ "$lease" != held ] || fence 'stopped'
                next_step agent
            fi
            ;;
        agent) stop_agent && leave 0 ;;
    esac
    left=20
}

# Lets the agent hand over the primary role before the server stops (rule F13).
announce_stop() {
    if is_ours && [ -f "$data/PG_VERSION" ] && [ ! -e "$state/detached" ] &&
        printf '' 2>/dev/null >"$state/stopping" >"$state/stop.request"; then
        next_step handover
    else
        next_step server
    fi
}

await_handover() {
    if alive "$agent" "$agent_started"; then
        [ ! -e "$state/stop.request" ] || [ "$spent" -ge "$ACCEPT" ] || return 0
        [ ! -e "$state/stop.accepted" ] || [ "$spent" -ge "$shutdown_millis" ] || return 0
    fi
    apart rm -f "$state/stop.request" "$state/stop.accepted"
    next_step server
}

# An agent that accepted the stop request of a killed guard would never start its server.
cancel_stop() {
    [ -z "$stopping" ] && [ -e "$state/stopping" ] || return 0
    [ -z "$agent" ] || kill -9 "$agent" 2>/dev/null
    apart rm -f "$state/stopping" "$state/stop.request" "$state/stop.accepted"
}

stop_server() {
    if ! is_ours; then
        next_step agent
        return
    fi
    if [ -n "$postmaster" ] && [ "$spent" -lt "$shutdown_millis" ]; then
        # INT is a fast shutdown: sessions end, standbys receive all
        [ "$interrupted" = "$postmaster" ] || {
            kill -INT "$postmaster"
            interrupted=$postmaster
        }
    elif kill_server; then
        next_step release
    fi
}

stop_agent() {
    alive "$agent" "$agent_started" || return 0
    if [ -z "$termed" ]; then
        kill -TERM "$agent"
        termed=yes
    elif [ "$spent" -ge "$END" ]; then
        kill -9 "$agent"
    fi
    return 1
}

next_step() {
    stopping=$1 step_began=$now
}

# An orderly end, which a watchdog must not take for a crash.
leave() {
    stop_keeper
    close_runtime
    [ -z "$watchdog" ] || printf V >&8
    apart rm -f "$state/guard.pid" "$state/stopping"
    exit "$1"
}
