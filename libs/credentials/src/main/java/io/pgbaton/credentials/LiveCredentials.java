package io.pgbaton.credentials;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A component's credentials, reloaded when their files change. A renewed certificate, a new CA or a new revocation
/// list applies to the next connection and the next record, without a restart. If a reload fails, the error is
/// logged once and the previous credentials stay in use.
public final class LiveCredentials {

    private static final Logger LOG = LoggerFactory.getLogger(LiveCredentials.class);
    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000L;

    private final CredentialsDirectory directory;
    private final ReloadableKeyManager keys = new ReloadableKeyManager();
    private final FleetTrustManager trust = new FleetTrustManager(LOG::warn);
    private final SSLContext context;
    private final DiscoveredHosts discoveredHosts;
    private final LongSupplier nanoTime;
    private volatile Credentials current;
    private String lastFingerprint;
    private volatile long lastCheck;

    /// Throws a [CredentialsException] if the initial load fails.
    public LiveCredentials(CredentialsDirectory directory) {
        this(directory, System::nanoTime);
    }

    /// `nanoTime` is the monotonic clock that times the checks for changed files.
    public LiveCredentials(CredentialsDirectory directory, LongSupplier nanoTime) {
        this.directory = directory;
        this.nanoTime = nanoTime;
        this.discoveredHosts = new DiscoveredHosts(directory.path());
        this.lastCheck = nanoTime.getAsLong();
        directory.complete();
        this.lastFingerprint = fingerprint();
        this.current = Credentials.read(directory);
        warnIfRevocationListMissing(current);
        keys.use(current.tls());
        trust.use(current.trusted());
        try {
            context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available in this JVM", e);
        }
    }

    public CredentialsDirectory directory() {
        return directory;
    }

    public DiscoveredHosts discoveredHosts() {
        return discoveredHosts;
    }

    /// Returns the current credentials. Checks the files for changes at most once a second.
    public Credentials current() {
        if (nanoTime.getAsLong() - lastCheck >= CHECK_INTERVAL_NANOS) {
            reloadIfChanged();
        }
        return current;
    }

    /// Returns a context for clients and servers that stays valid across reloads.
    public SSLContext context() {
        current();
        return context;
    }

    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    public X509ExtendedTrustManager trustManager() {
        return trust;
    }

    private synchronized void reloadIfChanged() {
        lastCheck = nanoTime.getAsLong();
        String now = fingerprint();
        if (now.equals(lastFingerprint)) {
            return;
        }
        lastFingerprint = now;
        try {
            Credentials read = Credentials.read(directory);
            Credentials next = read.retainingRevocations(current.trusted());
            keys.use(next.tls());
            trust.use(next.trusted());
            current = next;
            warnIfRevocationListMissing(read);
            LOG.info("Reloaded the credentials in {}", directory.path());
        } catch (CredentialsException e) {
            LOG.warn(
                    "Failed to load the new credentials from {}; still using the previous ones: {}",
                    directory.path(),
                    e.getMessage());
        }
    }

    /// Only warns, because a component that refused to start could leave a primary without a lease.
    private void warnIfRevocationListMissing(Credentials read) {
        if (!read.trusted().hasAllRevocationLists()) {
            LOG.warn(
                    "Cannot read the revocation list {}. After a restart, revoked certificates would be accepted. The failover service"
                            + " normally restores the file within minutes; if not, copy it from another component.",
                    directory.revoked());
        }
    }

    /// Returns a string that changes whenever a file changes.
    private String fingerprint() {
        TreeMap<String, String> files = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory.path())) {
            for (Path file : entries) {
                BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                files.put(
                        file.getFileName().toString(),
                        attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey());
            }
        } catch (IOException e) {
            return "unreadable";
        }
        return files.toString();
    }

    @Override
    public String toString() {
        return "LiveCredentials[" + directory.path() + "]";
    }
}
