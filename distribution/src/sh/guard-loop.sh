# The guard's one loop.

# Milliseconds between two looks: without a lease; with one, whose end is met exactly; and with a watchdog to feed, or an
# agent that is to be started again or whose death sends no signal. Most of a look's cost is its `sleep`.
POLL=1000
HELD=2000
CLOSE=500
RETRY=20

# Until it is to start over. What it knows of its settings and its server, and what it was asked, is from before.
keep_guard() {
    woken='' sleeper='' step_began='' interrupted='' termed='' complaint=''
    next='' old='' told='' again='' over=''
    witness='' verdict=''
    notes=0 note_after=0
    clock
    find_cgroup
    find_priority
    raise_own_priority
    open_runtime
    replace_keeper
    adopt_agent
    cancel_stop
    log INFO "Guarding $data${cgroup:+, with the server in a dedicated cgroup}"
    while [ -z "$over" ]; do
        look
    done
}

look() {
    [ -z "$watchdog" ] || feed_watchdog
    look_at_server
    enforce_lease
    keep_standby_signal
    [ -n "$stopping" ] || [ -z "$hup$next$old" ] || reload_step
    [ -z "$over" ] || return 0
    keep_agent
    check_runtime
    keep_keeper
    keep_session_priority
    take_request
    [ -z "$stopping" ] || stop_step
    [ -z "$watchdog$adopted" ] && [ -n "$agent" ] || poll=$CLOSE
    [ "$left" -le "$poll" ] || left=$poll
    [ "$left" -le 0 ] || nap "$left"
}
