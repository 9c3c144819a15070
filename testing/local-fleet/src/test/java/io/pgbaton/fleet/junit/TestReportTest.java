package io.pgbaton.fleet.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestReportTest {

    @TempDir
    private Path shard = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <testcase name='a'/>                                           | 0 | 1 tests, 0 failed, 0 skipped
            <testcase name='a'><skipped message='needs ARM'/></testcase>   | 0 | expected: p.OneTest.a: needs ARM
            <testcase name='a'><skipped>needs root</skipped></testcase>    | 2 | UNEXPECTED: p.OneTest.a: needs root
            <properties/>                                                  | 2 | p.OneTest: the class ran no test
            <testcase name='a'><failure message='1 is not 2'/></testcase>  | 1 | p.OneTest.a: 1 is not 2
            <testcase name='a'><error>timed out</error></testcase>         | 1 | 1 tests, 1 failed
            """)
    void reportsTimesAndOutcome(String content, int status, String line) throws IOException {
        Files.writeString(shard.resolve("maven.log"), "[INFO] pgbaton cli ...... SUCCESS [01:26 min]\n");
        Files.writeString(shard.resolve("required"), "p.OneTest\n");
        Files.writeString(
                shard.resolve("TEST-p.OneTest.xml"),
                "<testsuite name='p.OneTest' time='61.7'>" + content + "</testsuite>");
        TestReport report = new TestReport(List.of("# comment", "", "needs ARM"));

        report.addShard(shard);

        assertThat(report.text()).containsSubsequence("01:26 min", "cli", "62 s  p.OneTest", line);
        assertThat(report.status()).isEqualTo(status);
    }
}
