package io.pgbaton.service;

import io.pgbaton.contracts.text.PrintableText;
import io.quarkus.logging.LoggingFilter;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;

/// Escapes control characters and line breaks in log messages. Messages can contain untrusted text from PostgreSQL
/// servers, receivers and Kafka records.
@LoggingFilter(name = "printable")
public final class PrintableLogFilter implements Filter {

    private static final Formatter MESSAGE_FORMATTER = new PatternFormatter("%s");

    @Override
    public boolean isLoggable(LogRecord record) {
        if (record instanceof ExtLogRecord line) {
            line.setMessage(PrintableText.of(MESSAGE_FORMATTER.format(line)), ExtLogRecord.FormatStyle.NO_FORMAT);
        }
        return true;
    }
}
