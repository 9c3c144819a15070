# The lease file and the agreed fence (rules L3, L5, L6 of docs/internals/protocol.md).

# A deadline further ahead than any lease can be (5 min) was written under another clock: a container's /proc/uptime
# begins anew with the container, while the boot id is its host's.
LONGEST_LEASE=310000

# whole NUMBER...: all of them digits that the shell can count with.
whole() {
    for number in "$@"; do
        case $number in
            '' | *[!0-9]* | ????????????????*) return 1 ;;
        esac
    done
}

# `lease` becomes none, held or garbage. The file is replaced by rename, so garbage is never a half-written lease.
read_lease() {
    lease=none
    [ -e "$state/lease" ] || return 0
    lease_boot='' term='' bus='' peer='' kill_before='' lease_data=''
    while IFS='=' read -r key value; do
        case $key in
            boot) lease_boot=$value ;;
            term) term=$value ;;
            bus) bus=$value ;;
            peer) peer=$value ;;
            kill_before) kill_before=$value ;;
            data_directory) lease_data=$value ;;
        esac
    done 2>/dev/null <"$state/lease"
    if [ ! -e "$state/lease" ]; then
        return 0
    elif whole "$term" "$bus" "$peer" "$kill_before" && [ -n "$lease_boot" ] &&
        { [ "$lease_data" = "$data" ] || [ "$lease_data" -ef "$data" ]; }; then
        lease=held led=yes
    else
        lease=garbage
    fi
    arm
}

# From the first lease on a writable server without one is killed. Before, it may be a primary that pgbaton has not
# taken over yet. `led` is for a state directory that is emptied meanwhile.
arm() {
    [ -e "$state/armed" ] || { printf '' >"$state/armed" && apart sync "$state/armed" "$state"; }
}

# The state test, at each look; says how long to the next one at most (`left` and `poll`). The server was looked at before
# the lease is read: the agent writes the lease before it promotes, so that a server seen writable has its lease by now.
enforce_lease() {
    was_detached=''
    [ ! -e "$state/detached" ] || was_detached=yes
    read_lease
    left=$POLL poll=$POLL
    # The agent creates this file before it removes the lease, and deletes it after writing one (rule C3).
    [ -z "$was_detached" ] && [ ! -e "$state/detached" ] || return 0
    if [ "$lease" = held ]; then
        poll=$HELD
        deadline=$bus
        [ "$peer" -le "$bus" ] || deadline=$peer
        read_renewal agent
        agent_deadline=$deadline
        read_renewal keeper
        read_renewal successor
        clock
        [ "$now" -lt "$agent_deadline" ] || [ -n "$fenced_at" ] || expect_reaction
        left=$((deadline - kill_before - now))
        if [ "$lease_boot" != "$boot" ]; then
            fence "the lease predates the last reboot"
        elif [ "$left" -le 0 ]; then
            fence "the lease expired $((-left)) ms ago, including the safety margin of $kill_before ms"
        elif [ "$left" -gt "$LONGEST_LEASE" ]; then
            fence "the lease has an implausible remaining time of $left ms"
        fi
        return
    fi
    [ "$lease" = none ] || complain "Ignoring $state/lease: not a valid lease for $data"
    if [ -n "$writable" ] && { [ -e "$state/armed" ] || [ -n "${led:-}" ]; }; then
        victim=$postmaster
        left=$RETRY
        # The agent may have stopped the server and removed the lease since the server was checked.
        [ -e "/proc/$victim/exe" ] || victim=''
        kill_server || return
        [ -n "$victim" ] || return 0
        log ERROR "Killed the server (pid $victim): it was writable without a lease and will restart as a standby"
        clock
        # whatever makes it writable again and again is told once a minute
        [ "$now" -lt "$note_after" ] || note 0 "killed the server (pid $victim): it was writable without a lease and will restart as a standby"
        note_after=$((now + 60000))
        keep_standby_signal
    fi
}

# The agreed fence: kill, standby.signal, the mark, and only then the lease file. What fails is tried again at the next
# poll, since the lease file is still there.
fence() {
    left=$RETRY
    victim=${postmaster:+the server (pid $postmaster) was killed}
    victim=${victim:-no postmaster was running}
    kill_server || return
    clock
    keep_standby_signal && mark_fenced "$term" || return
    given=$term
    read_lease
    if [ "$lease" != held ] || [ "$term" -le "$given" ]; then
        apart rm -f "$state/lease"
    fi
    log WARNING "Gave up term $given: $1; $victim"
    note "$given" "gave up term $given: $1; $victim"
    expect_reaction
    left=0
}

# note TERM SENTENCE: for people, by way of the agent, which makes an event of each line when it is there. What cannot be
# written is lost: it is in the log.
note() {
    [ "$notes" -lt 100 ] || return 0
    notes=$((notes + 1))
    printf '%s:%s %s %s\n' "$boot" "$now" "$1" "$2" 2>/dev/null >>"$state/facts"
    return 0
}

# `fenced` only grows.
mark_fenced() {
    fenced=0
    while IFS='=' read -r key value; do
        [ "$key" != term ] || ! whole "$value" || fenced=$value
    done 2>/dev/null <"$state/fenced"
    if [ "$fenced" -lt "$1" ]; then
        printf 'term=%s\n' "$1" 2>/dev/null >"$state/fenced.new" && apart sync "$state/fenced.new" &&
            apart mv "$state/fenced.new" "$state/fenced" && apart sync "$state" || {
            complain "Cannot write $state/fenced: the server was killed, but term $1 is not yet recorded as fenced"
            return 1
        }
    fi
}
