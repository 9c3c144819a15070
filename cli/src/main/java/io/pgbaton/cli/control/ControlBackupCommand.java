package io.pgbaton.cli.control;

import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton control backup`.
@Command(
        name = "backup",
        description = {
            "Writes the CA, the configuration and the local history database to a file, for `pgbaton init --restore`. Run it as root on any control host. The file gives control over the whole fleet."
        },
        footer = {"", "Examples:", "  pgbaton control backup /srv/backup/control.tar.gz"})
public final class ControlBackupCommand implements Verb {

    @Parameters(paramLabel = "FILE", description = "File to create, or to replace when the backup is complete")
    private Path file = Path.of("");

    @Override
    public ExitCode call(Session session) {
        Path target = file.toAbsolutePath().normalize();
        if (target.startsWith(HostFiles.ETC)
                || (Files.exists(target) && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))) {
            throw CommandFailed.badConfig(file + " must be a regular file outside " + HostFiles.ETC);
        }
        ControlSetup control = ControlSetup.existing(session);
        // A backup without the CA's key could not be restored.
        var _ = ControlSetup.authority();
        new ControlBackup(target).write(control);
        ControlHealth.LAST_BACKUP.write(Instant.now());
        session.result("done: wrote " + target
                + (control.settings().history() == null ? "" : ", without the external history database"));
        return ExitCode.SUCCESS;
    }
}
