package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Bad input is refused before any service is contacted.
class OperationUsageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster restart                         | no cluster selected
            cluster restart orders --name billing   | cannot be used together
            fleet restart --name=                   | invalid cluster pattern
            fleet restart --label=                  | --label is empty
            fleet restart --location=               | a location must have
            fleet restart --parallel 0              | --parallel
            fleet restart --at tomorrow             | expected a time
            fleet evacuate                          | specify what to evacuate
            fleet evacuate --host a --host b        | only once
            fleet evacuate --location a --host b    | either a location or a host
            cluster config set --cluster orders     | no parameter was specified
            cluster config set orders work_mem 8MB  | NAME=VALUE
            cluster config set orders a=1 A=2       | a is specified twice
            cluster config apply orders absent.conf | no such file
            cluster config rollback orders 3        | wrong number of arguments
            operation cancel ../x                   | unknown operation
            """)
    void printsOneError(String command, String message) {
        Run run = Run.of(command.split(" ", -1));

        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.err()).contains(message).hasLineCount(1);
    }
}
