# shellcheck shell=sh
# Makes the niceness of the guard and its agent effective under autogroup scheduling (see sched(7)).
#
# Outside a CPU cgroup, Linux then divides the CPU between sessions, and niceness applies only within one. Every
# PostgreSQL process is a session, so the agent would get no more than a single backend. The session's priority is
# raised only briefly while the server is down, because clones and rewinds run in it too.

# A starting JVM of a higher priority would keep the guard from enforcing the lease. The guard's children inherit this.
raise_own_priority() {
    # shellcheck disable=SC2034 # the prefix of the agent's command
    ! apart renice -15 -p $$ >/dev/null 2>&1 || priority=''
}

# shellcheck disable=SC2154 # the guard's other files set these variables
keep_session_priority() {
    if [ -n "$postmaster$hup$next$old" ]; then
        raise_session_priority "$now"
    else
        restore_session_priority
    fi
}

# raise_session_priority UNTIL: does nothing in a session that another program leads, such as a login shell.
raise_session_priority() {
    [ -z "${raised_until:-}" ] && leads_session || return 0
    {
        read -r _ _ session_nice <"/proc/$$/autogroup" && printf %s -15 >"/proc/$$/autogroup"
    } 2>/dev/null || return 0
    raised_until=$1
}

# The kernel rate-limits these writes, so the next call repeats a failed one.
restore_session_priority() {
    [ -n "${raised_until:-}" ] || return 0
    clock
    # shellcheck disable=SC2154 # set by clock
    [ "$now" -ge "$raised_until" ] || return 0
    { printf %s "$session_nice" >"/proc/$$/autogroup"; } 2>/dev/null || return 0
    raised_until=''
}

leads_session() {
    read -r own_stat <"/proc/$$/stat"
    # shellcheck disable=SC2086 # splits the fields after the program name
    set -- ${own_stat##*) }
    [ "$4" = $$ ]
}
