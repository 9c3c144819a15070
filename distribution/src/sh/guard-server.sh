# The server: is it writable, and how it is killed whole.

# The postmaster when it is alive, and whether its server is out of recovery: its `startup` process has ended, its
# `walwriter` is there. (postmaster.pid does not tell: it says "ready" of a hot standby, too.)
look_at_server() {
    postmaster='' writable='' pid=''
    { read -r pid; } 2>/dev/null <"$data/postmaster.pid"
    case $pid in
        *[!0-9]*) pid='' ;;
    esac
    moved=''
    if [ -z "$pid" ] || ! [ "/proc/$pid/cwd" -ef "$data" ]; then
        has_moved || return
        moved=yes pid=$judged
    fi
    postmaster=$pid
    if [ "$postmaster" != "$judged" ]; then
        judged=$postmaster witness='' verdict=''
        stat_of "$judged"
        judged_began=$started
    fi
    # the process that told last time tells it again, so that a look costs one file
    [ -n "$witness" ] && tells "$witness" || ask_children
    writable=$verdict
}

# A directory that is renamed, replaced or unmounted takes its server along, which runs on and writes: the postmaster
# seen last is this guard's for as long as it lives.
has_moved() {
    [ -n "$judged" ] && [ -e "/proc/$judged/exe" ] && ! [ "/proc/$judged/cwd" -ef "$data" ] &&
        alive "$judged" "$judged_began"
}

# A server whose walwriter has gone is as writable as it was: its backends may be there still.
ask_children() {
    children_of "$postmaster"
    for witness in $children; do
        tells "$witness" && return
    done
    witness=''
}

# Whether process $1 says which of both it is, by its title: "postgres: startup …", with the cluster's name between. A
# session, whose user or database may be called anything, has its client in brackets.
tells() {
    title=''
    { read -r title <"/proc/$1/cmdline"; } 2>/dev/null
    case $title in
        *'('* | *'['*) return 1 ;;
        'postgres: startup'* | 'postgres: '*': startup'*) verdict='' ;;
        'postgres: walwriter'* | 'postgres: '*': walwriter'*) verdict=yes ;;
        *) return 1 ;;
    esac
}

# Kernels without the list (CONFIG_PROC_CHILDREN): whoever works in the data directory.
children_of() {
    children=''
    if [ -r "/proc/$1/task/$1/children" ]; then
        { read -r children <"/proc/$1/task/$1/children"; } 2>/dev/null
    else
        find_server
        children=$pids
    fi
}

# Every living process of the data directory into `pids`: working there and named post… tells them from everybody
# else's, and finds backends whose postmaster is dead. A zombie has no working directory.
find_server() {
    pids=''
    for entry in /proc/[0-9]*; do
        if [ -d "$data" ]; then
            [ "$entry/cwd" -ef "$data" ] || continue
        fi
        comm=''
        { read -r comm <"$entry/comm"; } 2>/dev/null
        case $comm in
            post*) ;;
            *) continue ;;
        esac
        # the directory itself is gone or moved away: the kernel still knows its name
        if [ ! -d "$data" ]; then
            case `apart readlink "$entry/cwd" 2>/dev/null` in
                "$data" | "$data (deleted)") ;;
                *) continue ;;
            esac
        fi
        pids="$pids ${entry#/proc/}"
    done
}

# Nothing but its postmaster leads to a server that was taken elsewhere. Stopped first, it has no child that is not
# seen.
kill_moved() {
    kill -STOP "$postmaster" 2>/dev/null
    family=$postmaster
    for entry in /proc/[0-9]*; do
        [ "$entry/cwd" -ef "/proc/$postmaster/cwd" ] || continue
        comm=''
        { read -r comm <"$entry/comm"; } 2>/dev/null
        case $comm in
            post*) family="$family ${entry#/proc/}" ;;
        esac
    done
    # shellcheck disable=SC2086
    kill -9 $family 2>/dev/null
    rounds=0
    for member in $family; do
        while [ -e "/proc/$member/exe" ]; do
            rounds=$((rounds + 1))
            if [ "$rounds" -gt 50 ]; then
                complain "Process $member is still running after SIGKILL; it may be blocked on disk I/O"
                return 1
            fi
            apart sleep 0.01
        done
    done
}

# Kills the server whole. A killed postmaster alone leaves backends that can still commit, so: its cgroup at once when
# it has one, the postmaster with its children, then whatever is found, until nothing is. False when some outlive it.
kill_server() {
    [ -z "$cgroup" ] || printf 1 2>/dev/null >"$cgroup/cgroup.kill"
    if [ -n "$moved" ]; then
        kill_moved || return
    elif [ -n "$postmaster" ]; then
        children_of "$postmaster"
        # shellcheck disable=SC2086
        kill -9 "$postmaster" $children 2>/dev/null
    fi
    rounds=0
    find_server
    while [ -n "$pids" ]; do
        # shellcheck disable=SC2086
        kill -9 $pids 2>/dev/null
        rounds=$((rounds + 1))
        if [ "$rounds" -gt 50 ]; then
            complain "Processes are still running after SIGKILL:$pids; they may be blocked on disk I/O"
            return 1
        fi
        [ "$rounds" -eq 1 ] || apart sleep 0.01
        find_server
    done
    postmaster='' writable='' moved=''
}

# Rule L5. PostgreSQL deletes the file when a promotion ends. A directory that is empty or being filled has no server.
keep_standby_signal() {
    if [ -e "$data/standby.signal" ] || [ ! -f "$data/PG_VERSION" ] || [ -e "$state/detached" ]; then
        return 0
    fi
    if (umask 077 && printf '' >"$data/standby.signal") 2>/dev/null; then
        apart sync "$data/standby.signal" "$data"
    else
        complain "Cannot write standby.signal to $data"
        return 1
    fi
}

# A cgroup of the server's own, where this guard's cgroup has been delegated to it (systemd: Delegate=yes) and the
# kernel can kill one at once (5.14). Its name holds the state directory's inode: guards may share a cgroup.
find_cgroup() {
    cgroup=''
    while IFS=: read -r _ controllers path; do
        [ -z "$controllers" ] || continue
        for mount in /sys/fs/cgroup /sys/fs/cgroup/unified; do
            # a guard that comes back may have been started in the server's
            own=$mount${path%/pgbaton-server-*}
            [ -w "$own/cgroup.procs" ] || continue
            cgroup=$own/pgbaton-server-`apart stat -c %d-%i "$state"`
            [ -d "$cgroup" ] || mkdir "$cgroup" 2>/dev/null
            [ ! -w "$cgroup/cgroup.kill" ] || return 0
            cgroup=''
        done
    done </proc/self/cgroup
}
