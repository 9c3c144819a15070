package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the systemd hardening that isolates each program from the system and from the other programs.
class ServiceUnitsTest {

    private static List<String> unit(String name) throws IOException {
        return Files.readAllLines(Path.of("../..", "distribution", "src", "systemd", name + ".service"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "monitor", "notifier"})
    void eachServiceHasDedicatedUserAndPrivateTmp(String service) throws IOException {
        assertThat(unit("pgbaton-" + service))
                .contains("User=pgbaton-" + service, "Group=pgbaton-" + service, "PrivateTmp=true", "UMask=0077")
                .contains("NoNewPrivileges=true", "CapabilityBoundingSet=", "ProtectSystem=strict", "LimitCORE=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"monitor", "notifier"})
    void caIsInaccessibleToServicesThatDoNotIssue(String service) throws IOException {
        assertThat(unit("pgbaton-" + service)).contains("InaccessiblePaths=-/etc/pgbaton/security/authority");
    }

    @Test
    void agentHasNoPrivilegesBeyondItsUser() throws IOException {
        assertThat(unit("pgbaton-agent"))
                .contains("User=postgres", "StateDirectoryMode=0700", "UMask=0077", "NoNewPrivileges=true")
                .contains("CapabilityBoundingSet=", "RestrictSUIDSGID=true", "LockPersonality=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pgbaton-agent", "pgbaton-agent@"})
    void backendsDoNotInheritOomProtection(String name) throws IOException {
        assertThat(unit(name))
                .contains("Environment=PG_OOM_ADJUST_FILE=/proc/self/oom_score_adj")
                .contains("Environment=PG_OOM_ADJUST_VALUE=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pgbaton-agent", "pgbaton-agent@"})
    void sudoDropInLiftsEveryRestrictionThatBlocksSetuidPrograms(String name) throws IOException {
        String dropIn = Files.readString(Path.of("../..", "distribution", "src", "systemd", "allow-sudo.conf"));

        assertThat(unit(name))
                .filteredOn(line -> line.matches("(NoNew|Capability|Restrict|Lock|SystemCall|Protect|Private).*"))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(dropIn)
                        .contains("\n" + line.substring(0, line.indexOf('=') + 1))
                        .doesNotContain("\n" + line + "\n"));
    }
}
