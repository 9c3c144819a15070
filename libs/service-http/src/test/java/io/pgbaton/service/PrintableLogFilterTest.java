package io.pgbaton.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.junit.jupiter.api.Test;

class PrintableLogFilterTest {

    @Test
    void escapesControlCharactersAndLineBreaks() {
        ExtLogRecord line = new ExtLogRecord(Level.INFO, "%s is up", ExtLogRecord.FormatStyle.PRINTF, "test");
        line.setParameters(new Object[] {"n1\u001b[2J\nERROR n2 100 %s"});

        assertThat(new PrintableLogFilter().isLoggable(line)).isTrue();
        assertThat(line.getMessage()).isEqualTo("n1\\x1b[2J ERROR n2 100 %s is up");
    }
}
