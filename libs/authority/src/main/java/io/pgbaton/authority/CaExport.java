package io.pgbaton.authority;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.CaCopy;
import io.pgbaton.credentials.renewal.RenewalRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Provides the CA directory to the other control hosts. Files are grouped into hash buckets, so that a change
/// transfers only a small part of a large fleet's certificates.
public record CaExport(CaDirectory directory, InstantSource clock) {

    /// The order of a transfer. A new host needs the first two, and a renewal follows its certificate.
    static final List<String> DIRECTORIES =
            List.of("", "settings", "clusters", "joins", "shared-joins", "tokens", "issued", "renewals");

    /// Their files never change, so the names identify a bucket's version.
    static final Set<String> APPEND_ONLY = Set.of("tokens", "issued", "renewals");

    private static final Set<String> LOCAL =
            Set.of("journal", "journal.told", "revoked.lock", "local-host", "issuer", ControlHosts.FILE_NAME);
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]*");
    private static final int BUCKETS = 64;
    private static final int PAGE_BYTES = 4 << 20;

    /// Answers a request that the failover service of a control host has signed.
    public CaCopy changes(RenewalRequest request) {
        ControlHosts hosts = directory
                .controlHosts()
                .orElseThrow(() -> new CredentialsException("this fleet has only one control host"));
        try {
            if (Identity.of(new CredentialsIssuer(directory, clock).authenticate(request))
                                    .orElse(null)
                            instanceof Identity.Service caller
                    && caller.kind() == Identity.Kind.FAILOVER
                    && hosts.names().contains(caller.name())
                    && request.requests().size() == 1
                    && JsonCodec.read(request.requests().getFirst(), CaCopy.Versions.class)
                            instanceof JsonCodec.Known<CaCopy.Versions>(CaCopy.Versions known)) {
                return new CaCopy(hosts, partsSince(known.parts()), null);
            }
            return new CaCopy(hosts, List.of(), "only the failover service of a control host can copy the CA");
        } catch (CredentialsException e) {
            return new CaCopy(hosts, List.of(), e.getMessage());
        }
    }

    List<CaCopy.Part> partsSince(Map<String, String> known) {
        List<CaCopy.Part> parts = new ArrayList<>();
        long size = 0;
        try {
            for (String name : DIRECTORIES) {
                Map<Integer, List<Path>> buckets = buckets(directory, name);
                for (int bucket = 0; bucket < bucketCount(name) && size < PAGE_BYTES; bucket++) {
                    List<Path> files = buckets.getOrDefault(bucket, List.of());
                    String version = version(name, files);
                    if (!version.equals(known.get(name + "/" + bucket))) {
                        Map<String, byte[]> contents = read(files);
                        parts.add(new CaCopy.Part(name, bucket, version, contents));
                        size += bucketCount(name) == 1
                                ? 0
                                : contents.values().stream()
                                        .mapToLong(bytes -> bytes.length)
                                        .sum();
                    }
                }
            }
            return parts;
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + directory.path() + ": " + e);
        }
    }

    static boolean isCopied(String subdirectory, String file) {
        return NAME.matcher(file).matches() && !(subdirectory.isEmpty() && LOCAL.contains(file));
    }

    static Map<Integer, List<Path>> buckets(CaDirectory directory, String name) throws IOException {
        try (Stream<Path> files = Files.list(directory.path().resolve(name))) {
            return files.filter(file -> isCopied(name, file.getFileName().toString())
                            && (APPEND_ONLY.contains(name) || Files.isRegularFile(file)))
                    .sorted()
                    .collect(Collectors.groupingBy(
                            file -> Math.floorMod(file.getFileName().toString().hashCode(), bucketCount(name))));
        } catch (NoSuchFileException _) {
            return Map.of();
        }
    }

    private static int bucketCount(String name) {
        return name.isEmpty() || name.equals("settings") ? 1 : BUCKETS;
    }

    private static String version(String name, List<Path> files) throws IOException {
        StringBuilder listing = new StringBuilder();
        for (Path file : files) {
            listing.append(file.getFileName()).append('/');
            if (!APPEND_ONLY.contains(name)) {
                listing.append(Files.readAttributes(file, "size,lastModifiedTime,fileKey"));
            }
        }
        return JoinSecrets.hash(listing.toString()).substring(0, 16);
    }

    private static Map<String, byte[]> read(List<Path> files) throws IOException {
        Map<String, byte[]> contents = new TreeMap<>();
        for (Path file : files) {
            contents.put(file.getFileName().toString(), Files.readAllBytes(file));
        }
        return contents;
    }
}
