# shellcheck shell=bash
# Builds the project once and runs shards on that build, for ./verify. Source it after shard-records.sh,
# test-processes.sh and postgres-versions.sh. The caller sets `shards`, `options` (for Maven) and `postgres` (a major
# version or nothing).

declare -a shards options maven
declare postgres repository run_mark

readonly results=$repository/target/verify

# The releases from which the packages are upgraded. The fault scenarios start from the first.
readonly previous_releases=(da4a7636 10a44804)

is_selected() {
    [[ " ${shards[*]} " = *" $1 "* ]]
}

# Whether the run tests the default configuration. No other run reads or changes the records.
is_recorded_run() {
    [ ${#options[@]} -eq 0 ] && [ -z "$postgres" ] && [ -z "${PG_BINDIR:-}" ]
}

# Removes the shards that have passed on these sources from the selection, and exits if none remains.
skip_passed_shards() {
    local name pending=()
    is_recorded_run || return 0
    for name in "${shards[@]}"; do
        if has_passed "$name"; then
            say "skipping $name: it has passed on these sources"
        else
            pending+=("$name")
        fi
    done
    shards=("${pending[@]}")
    [ ${#shards[@]} -eq 0 ] || return 0
    echo 'All checks have already passed on these sources'
    exit 0
}

find_test_programs() {
    if [ -n "$postgres" ]; then
        use_major "$postgres"
        want_tools_for_major "$postgres"
    else
        find_postgres
        want_majors 13 16 17 18
        ! is_selected versions || want_majors 14 15
        find_repmgr
        find_backup_tools
    fi
    ! is_selected operations || want_minors 17.8 17.9
    find_chromium
    find_pgbouncer
    want_network_tools
    want_promtool
    find_alertmanager
    find_tinyproxy
    want_package locale-gen locales
    want_gnupg
    want_package cc gcc libc6-dev
    ! is_selected monitor || find_npm
    ! is_selected notifier || find_python_kafka
    ! is_selected patroni || find_patroni
    ! is_selected patroni || find_routers
    ! is_selected automation || want_package rpm rpm
    if is_selected containers; then
        say "The container tests need Docker. If it is not running, it is installed and started for these tests."
        want_container_engine
    fi
}

# The optimizing compiler would take more CPU time than it saves.
run_maven() {
    local jvm='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UseSerialGC -XX:+UseTransparentHugePages'
    MAVEN_OPTS="$jvm -Xms1g ${MAVEN_OPTS:-}" "${maven[@]}" -B -ntp "$@"
}

# Builds every module, with the additional artifacts that the selected shards need.
build() {
    ! [[ " ${shards[*]}" =~ \ (installation|automation|control) ]] || set -- -Ppackages,tarball "$@"
    ! [[ " ${shards[*]} " =~ \ (monitor|versions)\  ]] || set -- -Pkeycloak "$@"
    ! is_selected versions || run_maven -q -f testing/oldest-kafka/pom.xml dependency:copy-dependencies || return
    run_maven -T2 "$@" "${options[@]}"
}

# Runs the pgbaton-aot at $1. Training uses fixed loopback ports, so it gets its own network namespace if possible.
train() {
    if unshare --net ip link set lo up 2>/dev/null; then
        unshare --net sh -c 'ip link set lo up && exec sh "$@"' train "$1" cli agent failover
    else
        sh "$1" cli agent failover
    fi
}

# Builds the packages of commit $1 in target/release-$1.
build_previous_release() (
    previous_release=$1 previous_tree=$repository/target/release-$1
    [ ! -e "$previous_tree/distribution/target/packaged" ] || exit 0
    say "building release $previous_release for the upgrade scenarios ..."
    rm -rf "$previous_tree"
    # A clone, because the build puts its commit into the version.
    { git clone -q --shared --no-checkout . "$previous_tree" && git -C "$previous_tree" checkout -q "$previous_release"; } ||
        refuse "the upgrade scenarios need commit $previous_release: run git fetch --unshallow"
    cd "$previous_tree" && run_maven -T2 -q -Dquick -Dmaven.test.skip -Ppackages -pl distribution -am package &&
        train distribution/target/pgbaton-*/bin/pgbaton-aot && : >distribution/target/packaged
)

# Trains the caches once per build and outside every test's timeout, if the shard uses the distribution.
train_caches() {
    local trainer
    grep -rqF "@Tag(\"$1\")" testing/cluster-tests/src || return 0
    for trainer in distribution/target/pgbaton-*/bin/pgbaton-aot; do
        [ ! -x "$trainer" ] || [ -e "${trainer%/bin/*}/lib/failover/failover.aot" ] || train "$trainer"
    done
}

# Naming the classes keeps Surefire from starting JVMs, and Quarkus from building applications, for other shards.
run_unit_tests() {
    test_classes '^@Tag\(' | sed 's,\.,/,g; s,$,.java,' >"$results/unit/excluded"
    want_package groff groff-base
    scripts/lint && build -Punit "-Dsurefire.excludesFile=$results/unit/excluded" "$@" verify
}

run_server_tests() {
    local name=$1 classes commit
    shift
    classes=$(test_classes "@Tag\\(\"$name\"\\)")
    [ ${#options[@]} -gt 0 ] || printf '%s\n' "$classes" >"$results/$name/required"
    sed 's,\.,/,g; s,$,.java,' <<<"$classes" >"$results/$name/included"
    train_caches "$name" || return
    if [ "$name" = chaos-upgrade ]; then
        commit=${previous_releases[0]}
        build_previous_release "$commit" || return
        set -- "-Dpgbaton.upgrade.from=$(echo "$repository/target/release-$commit"/distribution/target/pgbaton-*/)" "$@"
    elif [ "$name" = control-upgrade ]; then
        for commit in "${previous_releases[@]}"; do
            build_previous_release "$commit" || return
        done
    fi
    [ "$name" = features ] || set -- -Dtest.timeout=120m "$@"
    # jar:jar changes nothing here, but lets each module resolve the others without another build.
    run_maven --fail-never "-Dtest.tags=$(shard_tags "$name")" \
        "-Dsurefire.includesFile=$results/$name/included" "$@" "${options[@]}" jar:jar surefire:test
}

# Prints the report of the named shards. Exits with 1 after a failure, and with 2 after an unexpected skip.
report() {
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 testing/local-fleet/src/main/java/io/pgbaton/fleet/junit/TestReport.java \
        .ci/expected-skips "${@/#/$results/}"
}

# Runs a shard, and collects its reports in its directory. Keeps the servers' logs unless it passes.
run_shard() {
    local name=$1 directory=$results/$1 status=0 command=(run_server_tests "$1")
    [ "$name" != unit ] || command=(run_unit_tests)
    rm -rf "$directory"
    mkdir -p "$directory"
    : >"$directory/required"
    running_shard=$name
    trap 'clean_up_shard "$running_shard"' EXIT
    VERIFY_RUN=$run_mark "${command[@]}" -Dmaven.test.redirectTestOutputToFile "-Dpgbaton.test.logs=$directory/logs" 2>&1 |
        tee "$directory/maven.log" || status=1
    clean_up_shard "$name"
    trap - EXIT
    # With --fail-never, Maven continues with the next module and exits with 0.
    ! grep -aq '^\[ERROR\] Failed to execute goal\|^\[INFO\] BUILD FAILURE' "$directory/maven.log" || status=1
    find {,libs/,testing/}*/target/surefire-reports -type f -newer "$directory/required" \
        -exec cp -t "$directory" {} + 2>/dev/null
    [ "$status" -ne 0 ] || report "$name" >/dev/null || status=$?
    [ "$status" -eq 1 ] || rm -rf "$directory/logs"
    if is_recorded_run; then
        case $status in
            0) record_pass "$name" ;;
            1) forget_pass "$name" ;;
        esac
    fi
    return "$status"
}

duration() {
    printf '%d min %d s' $(($1 / 60)) $(($1 % 60))
}

run_shards() {
    local name started status outcome finished=() failed=() summary=()
    # Maven exits normally after Ctrl-C, so the shell would count a failure and start the next shard.
    trap 'exit 130' INT
    is_selected unit || build -q -Dquick -DskipTests package || refuse "the build failed: see the first error above"
    for name in $(shard_names); do
        is_selected "$name" || continue
        started=$SECONDS status=0
        run_shard "$name" || status=$?
        case $status:${CI:+ci} in
            0:*) outcome=passed ;;
            2:) outcome='passed, but with unexpected skips' ;;
            2:ci) outcome='FAILED: CI allows only the skips in .ci/expected-skips' ;;
            *) outcome="FAILED: the reports and logs are in ${results#"$repository"/}/$name" ;;
        esac
        [[ $outcome = passed* ]] || failed+=("$name")
        finished+=("$name")
        summary+=("$(printf '  %-18s %12s  %s' "$name" "$(duration $((SECONDS - started)))" "$outcome")")
        # The other shards need the build.
        [ "$name:$status" != unit:1 ] || break
    done
    report "${finished[@]}" | tee "$results/report.txt" || true
    printf '%s\n' '' Shards "${summary[@]}" ''
    [ ${#failed[@]} -eq 0 ] || refuse "verification failed in: ${failed[*]}"
    ! grep -q '^0 tests' "$results/report.txt" || [[ ${options[*]} =~ -D(skipTests|maven.test.skip) ]] ||
        refuse "no test ran: check that the options select a test of these shards"
    printf 'All checks passed in %s\n' "$(duration "$SECONDS")"
}
