package io.pgbaton.fleet.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ProcessId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which shards `./verify --long` repeats, and which ones `./verify --status` lists as passed.
@Tag("tools")
class ShardRecordsTest {

    private final StubCheckout checkout;

    ShardRecordsTest(@TempDir Path directory) throws IOException {
        checkout = new StubCheckout(directory);
    }

    @Test
    void interruptedRunContinuesWithTheUnfinishedShard() throws IOException {
        checkout.hook("first", "kill -INT 0");
        assertThat(checkout.attempt("exec ./verify --long").status()).isEqualTo(130);
        assertThat(checkout.passed()).containsExactly("unit");
        checkout.hook("first", "");

        assertThat(checkout.verify("--long --shard unit --shard first")).containsExactly("first");
        assertThat(checkout.verify("--long")).containsExactly("second");
        assertThat(checkout.verify("--long")).isEmpty();
        assertThat(checkout.shell("git status --porcelain")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill -INT 0", "kill -TERM 0", "exit 1", "exit 0"})
    void shardLeavesNoProcessBehindHoweverItEnds(String end) throws IOException {
        checkout.hook("first", """
                setsid sh -c 'env -i sleep 600 & echo $$ $! >../started; wait' >/dev/null 2>&1 &
                until [ -s ../started ]; do sleep 0.1; done
                """ + end);
        Process unrelated = new ProcessBuilder("sleep", "600").start();
        try {
            checkout.attempt("exec ./verify --shard first");

            assertThat(checkout.shell("cat ../started").strip().split(" ", -1))
                    .hasSize(2)
                    .noneMatch(pid -> ProcessId.of(Long.parseLong(pid))
                            .filter(ProcessId::isAlive)
                            .isPresent());
            assertThat(unrelated.isAlive()).isTrue();
        } finally {
            unrelated.destroy();
        }
    }

    @Test
    void changeInvalidatesOnlyTheShardsThatDependOnIt() throws IOException {
        checkout.verify("--long");

        Map.of(
                        "echo x >docs/images/page.png", List.of("unit", "first", "second"),
                        "rm -r target", List.of("unit", "first", "second"),
                        "echo x >docs/unread.md", List.of("first", "second"),
                        "echo x >docs/read.md", List.of("second"),
                        "rm docs/read.md", List.of("second"),
                        "echo x >source", List.<String>of(),
                        "chmod +x source", List.<String>of(),
                        "mv source renamed", List.<String>of(),
                        "touch 'new file'", List.<String>of())
                .forEach((change, valid) -> {
                    checkout.shell(change);
                    assertThat(checkout.passed()).as(change).isEqualTo(valid);
                    checkout.shell("git reset -q --hard; git clean -fq");
                });
        assertThat(checkout.passed()).hasSize(3);
    }

    @Test
    void passOnUncommittedSourcesStaysValidAfterTheirCommit() throws IOException {
        checkout.shell("echo x >added; rm source");
        checkout.verify("--shard second");

        checkout.commit();

        assertThat(checkout.passed()).containsExactly("second");
    }

    @Test
    void failureWithdrawsAnEarlierPass() throws IOException {
        checkout.verify("--shard first --shard second");
        checkout.hook("first", "false");

        assertThat(checkout.attempt("./verify --shard first").status()).isEqualTo(1);

        assertThat(checkout.passed()).containsExactly("second");
    }

    @Test
    void runWithOptionsNeitherReadsNorWritesRecords() throws IOException {
        checkout.verify("--shard first");

        assertThat(checkout.verify("--long -Dquick")).containsExactly("unit", "first", "second");

        assertThat(checkout.passed()).containsExactly("first");
    }

    @Test
    void unexpectedSkipIsNoPass() throws IOException {
        checkout.hook("first", "echo SkippedTest >target/verify/first/required");

        assertThat(checkout.attempt("./verify --shard first").output()).contains("UNEXPECTED");

        assertThat(checkout.passed()).isEmpty();
    }

    /// The second shard would otherwise be recorded for sources that the build has not seen.
    @Test
    void editDuringTheRunPreventsAllLaterRecords() throws IOException {
        checkout.hook("first", "echo x >source");

        checkout.verify("--shard first --shard second");

        assertThat(checkout.passed()).isEmpty();
        checkout.shell("git checkout -q source");
        assertThat(checkout.passed()).isEmpty();
    }
}
