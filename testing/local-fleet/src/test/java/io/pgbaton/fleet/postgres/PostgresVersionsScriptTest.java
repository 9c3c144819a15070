package io.pgbaton.fleet.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests scripts/postgres-versions.sh in a temporary directory, without apt and with a fake micromamba.
class PostgresVersionsScriptTest {

    private static final String SETUP = """
            set -euo pipefail
            repository=../..
            root=$1
            . "$repository/scripts/toolchain.sh"
            . "$repository/scripts/postgres-versions.sh"
            can_install() { false; }
            conda_home() { echo "$root/$1"; }
            major_homes() { conda_home "$1"; }
            micromamba() {
                mkdir -p "$4/bin"
                for program in postgres initdb pg_ctl pg_basebackup pg_rewind; do
                    printf '#!/bin/sh\\necho "postgres (PostgreSQL) 17.2"\\n' >"$4/bin/$program"
                    chmod +x "$4/bin/$program"
                done
                [ -z "${interrupt:-}" ] || kill -9 "$BASHPID"
            }
            """;

    @TempDir
    private Path root;

    private String run(String commands) {
        return ExternalCommand.tryToRun(
                        Duration.ofMinutes(1), List.of("bash", "-c", SETUP + commands, "test", root.toString()))
                .output();
    }

    @Test
    void repeatsInterruptedInstallationAndKeepsCompleteOne() throws IOException {
        assertThat(run("interrupt=yes; find_major 17")).contains("PostgreSQL 17 is not installed", "postgresql-17");
        assertThat(root.resolve("17/bin/postgres")).exists();
        assertThat(run("major_bindir 17 || echo missing")).isEqualToIgnoringNewLines("missing");
        Path leftover = Files.createFile(root.resolve("17/leftover"));

        assertThat(run("use_major 17")).contains("installing PostgreSQL 17", root + "/17/bin");
        assertThat(leftover).doesNotExist();
        assertThat(run("use_major 17")).contains(root + "/17/bin").doesNotContain("installing");
    }

    @Test
    void keepsDirectoryThatItDidNotCreate() throws IOException {
        Path foreign = Files.createDirectories(root.resolve("17/data"));

        assertThat(run("find_major 17")).contains("does not contain PostgreSQL 17");
        assertThat(foreign).exists();
    }

    @Test
    void namesSkippedTestsAndContinues() {
        assertThat(run("want_majors 13 17; echo continued"))
                .contains("skipping the core failover scenarios on PostgreSQL 13", "continued")
                .doesNotContain("on PostgreSQL 17");
    }

    @Test
    void rejectsUnsupportedVersionBeforeInstallingAnything() {
        for (int major : List.of(PostgresBinaries.MIN_MAJOR_VERSION - 1, PostgresBinaries.MAX_MAJOR_VERSION + 1)) {
            assertThat(run("find_postgres_for_sandbox up --postgres 17," + major))
                    .isEqualToIgnoringNewLines("error: --postgres must be a major version from "
                            + PostgresBinaries.MIN_MAJOR_VERSION + " to " + PostgresBinaries.MAX_MAJOR_VERSION
                            + ", not '" + major + "'");
        }
    }
}
