package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// A journal of CA operations. Both the CLI, which has no Kafka access, and the failover service append to it. The
/// failover service publishes the entries as events.
public record CaJournal(CaDirectory folder, InstantSource clock) {

    /// `kind` is the name of an [EventKind]. `data` holds the facts of `details` by key, and never a secret.
    public record Entry(Instant at, String kind, ClusterId cluster, String details, Map<String, String> data) {}

    /// `next` is the file offset after these entries.
    public record Page(List<Entry> entries, long next) {}

    public void add(EventKind kind, ClusterId cluster, String details, Map<String, String> data) {
        Entry entry = new Entry(clock.instant(), kind.wireName(), cluster, details, data);
        String line = new String(JsonCodec.write(entry), StandardCharsets.UTF_8) + "\n";
        try {
            PrivateFile.appendLines(folder.journal(), line);
        } catch (IOException e) {
            throw new CredentialsException("the operation succeeded, but could not be recorded in " + folder.journal()
                    + ": " + e.getMessage());
        }
    }

    /// Reads the complete lines starting at `offset`, which is 0 or the end of an earlier page.
    public Page from(long offset) throws IOException {
        byte[] all = Files.exists(folder.journal()) ? Files.readAllBytes(folder.journal()) : new byte[0];
        List<Entry> entries = new ArrayList<>();
        int begin = (int) Math.min(offset, all.length);
        for (int index = begin; index < all.length; index++) {
            if (all[index] == '\n') {
                byte[] line = Arrays.copyOfRange(all, begin, index);
                if (JsonCodec.read(line, Entry.class) instanceof JsonCodec.Known<Entry>(Entry entry)) {
                    entries.add(entry);
                }
                begin = index + 1;
            }
        }
        return new Page(entries, begin);
    }
}
