package io.pgbaton.cli.session;

import io.pgbaton.cli.check.Thresholds;
import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.client.ServiceAddresses;
import io.pgbaton.cli.client.ServiceLogin;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.output.Table;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The context of a command: configuration, service clients and output. Files and connections are opened lazily.
public final class Session {

    private final GlobalOptions options;
    private final ProcessEnvironment process;
    private Optional<AgentConf> agentConf = Optional.empty();
    private boolean agentConfLoaded;
    private @Nullable ServiceLogin login;

    public Session(GlobalOptions options, ProcessEnvironment process) {
        this.options = options;
        this.process = process;
    }

    public ProcessEnvironment.Screen screen() {
        return process.screen();
    }

    /// Returns the environment variables.
    public Map<String, String> environment() {
        return process.environment();
    }

    /// Returns the repmgr.conf from `-f`, the working directory or `/etc`, in that order.
    public Path repmgrConf() {
        if (options.configFile != null) {
            return options.configFile;
        }
        return List.of(process.directory().resolve("repmgr.conf"), Path.of("/etc/repmgr.conf")).stream()
                .filter(Files::isReadable)
                .findFirst()
                .orElseThrow(() -> CommandFailed.badConfig(
                        "no repmgr.conf found in the current directory or /etc: specify it with -f"));
    }

    /// Returns the cluster from `--cluster`, ignoring the configuration file.
    public Optional<ClusterId> namedCluster() {
        return Optional.ofNullable(options.cluster).map(Session::parseCluster);
    }

    /// Returns the cluster from `--cluster` or `-f`, ignoring the default configuration files.
    public Optional<ClusterId> explicitCluster() {
        return options.configFile == null ? namedCluster() : cluster();
    }

    /// Returns the value of `--host`.
    public Optional<String> host() {
        if (options.hosts.stream().distinct().count() > 1) {
            throw CommandFailed.badConfig("--host can be specified only once");
        }
        Optional<String> host = options.hosts.stream().findFirst();
        if (host.isPresent() && !CertificateHosts.isHost(host.get())) {
            throw CommandFailed.badConfig(
                    "--host \"" + PrintableText.of(host.get()) + "\" is not a valid host name or IP address");
        }
        return host.map(name -> name.toLowerCase(Locale.ROOT));
    }

    /// Returns a session that reaches the services with only these environment variables.
    public Session with(Map<String, String> variables) {
        GlobalOptions plain = new GlobalOptions();
        plain.quiet = options.isQuiet();
        return new Session(plain, new ProcessEnvironment(variables, process.directory(), process.screen()));
    }

    public MonitorClient monitor() {
        return new MonitorClient(addresses("monitor", options.monitorUrl, "http://127.0.0.1:8742"), login());
    }

    public FailoverClient failover() {
        return new FailoverClient(addresses("failover", options.failoverUrl, "http://127.0.0.1:8741"), login());
    }

    /// Returns a client for the node's agent, at its advertised URL.
    public AgentClient agent(NodeProfile profile) {
        return new AgentClient(profile, login());
    }

    private ServiceLogin login() {
        ServiceLogin cached = login;
        if (cached == null) {
            cached = new ServiceLogin(new TokenSource(options.tokenFile, process.environment()), this::credentials);
            login = cached;
        }
        return cached;
    }

    /// Returns the configured credentials directory, or else the user's default directory if it has CA
    /// certificates.
    private Optional<CredentialsDirectory> credentials() {
        String fromEnvironment = process.environment().getOrDefault("PGBATON_CREDENTIALS", "");
        if (options.credentials != null || !fromEnvironment.isEmpty()) {
            return Optional.of(new CredentialsDirectory(
                    options.credentials == null ? Path.of(fromEnvironment) : options.credentials));
        }
        return Optional.of(new CredentialsDirectory(TokenSource.userDirectory(process.environment())))
                .filter(directory -> Files.exists(directory.authorities()));
    }

    public NotifierClient notifier() {
        return new NotifierClient(addresses("notifier", options.notifierUrl, "http://127.0.0.1:8743"), login());
    }

    /// Returns the cluster from `--cluster`, or else from the configuration file.
    public Optional<ClusterId> cluster() {
        return options.cluster == null
                ? agentConf().flatMap(AgentConf::cluster)
                : Optional.of(parseCluster(options.cluster));
    }

    /// Parses a positional cluster name. Fails if `--cluster` specifies a different cluster.
    public ClusterId clusterArgument(String name) {
        if (options.cluster != null && !options.cluster.equals(name)) {
            throw CommandFailed.badConfig(
                    name + " and --cluster " + options.cluster + " conflict: specify only one cluster");
        }
        return parseCluster(name);
    }

    public ClusterId requiredCluster() {
        return cluster()
                .orElseThrow(() -> CommandFailed.badConfig(
                        "no cluster specified: use --cluster NAME, or -f with a node's agent.conf"));
    }

    /// Returns the node in this host's agent.conf, if that file belongs to the selected cluster.
    public Optional<NodeId> localNode() {
        Optional<ClusterId> selected = cluster();
        return agentConf().filter(conf -> conf.cluster().equals(selected)).flatMap(AgentConf::node);
    }

    /// Returns this host's configuration file, for commands that work only locally.
    public AgentConf requiredAgentConf() {
        return agentConf()
                .orElseThrow(
                        () -> CommandFailed.badConfig(
                                "no configuration file found: run this command on the node's host, or specify agent.conf with -f"));
    }

    /// Returns the `node check` thresholds from the configuration file.
    public Thresholds thresholds() {
        return agentConf().map(conf -> Thresholds.of(conf.settings())).orElse(Thresholds.DEFAULTS);
    }

    /// Returns the node with this ID, or the local node if `number` is null.
    public NodeId nodeOrLocal(@Nullable Integer number) {
        if (number == null) {
            return localNode()
                    .orElseThrow(() -> CommandFailed.badConfig(
                            "no node specified: use --node-id N, or -f with the node's agent.conf"));
        }
        return parseNode("--node-id", number);
    }

    /// Returns the node with this ID. Fails if a name is also specified, because it could refer to another node.
    public static NodeId nodeIdWithoutName(int number, @Nullable String name) {
        if (name != null) {
            throw CommandFailed.badConfig(
                    "--node-id " + number + " and --node-name " + name + " cannot be used together");
        }
        return parseNode("--node-id", number);
    }

    /// Returns the node ID, or fails with a usage error that names `option`.
    public static NodeId parseNode(String option, int number) {
        return new NodeId(NumberRange.within(option, number, 1, Integer.MAX_VALUE));
    }

    /// Returns the user name to record with a request. Under sudo, this is the invoking user.
    public String operator() {
        String sudoUser = process.environment().getOrDefault("SUDO_USER", "");
        return sudoUser.isEmpty() ? System.getProperty("user.name", "unknown") : sudoUser;
    }

    public boolean isTerse() {
        return options.terse;
    }

    /// Prints a line to stdout, even with `--quiet`.
    public void print(String line) {
        screen().out().println(line);
    }

    public void print(Table table) {
        table.print(screen().out(), screen().terminal());
    }

    public void printJson(Object value) {
        print(JsonText.of(value));
    }

    /// Lists issues as repmgr does, unless `--terse` is set.
    public void printIssues(List<String> issues) {
        if (!issues.isEmpty() && !isTerse()) {
            print("\nWARNING: following issues were detected");
            issues.forEach(issue -> print("  - " + issue));
        }
    }

    /// Prints a line to stdout and flushes it immediately, unless `--quiet` is set.
    public void result(String line) {
        if (!options.isQuiet()) {
            process.screen().out().println(line);
            process.screen().out().flush();
        }
    }

    /// Prints a partial line that later output overwrites, unless `--quiet` is set.
    public void draw(String text) {
        if (!options.isQuiet()) {
            process.screen().out().print(text);
            process.screen().out().flush();
        }
    }

    /// Prints a progress message to stderr, unless `--quiet` is set. Stdout is reserved for results.
    public void progress(String line) {
        if (!options.isQuiet()) {
            process.screen().err().println(line);
        }
    }

    /// Prints a diagnostic message to stderr if `--verbose` is set.
    public void detail(String line) {
        if (options.isVerbose()) {
            process.screen().err().println(line);
        }
    }

    public static ClusterId parseCluster(String name) {
        return CommandFailed.validated(() -> new ClusterId(name));
    }

    private ServiceAddresses addresses(String service, @Nullable String option, String defaultUrl) {
        String variable = "PGBATON_" + service.toUpperCase(Locale.ROOT) + "_URL";
        String list = option == null ? process.environment().getOrDefault(variable, defaultUrl) : option;
        detail(service + " service: " + list);
        return ServiceAddresses.parse(service, "--" + service + "-url", list);
    }

    /// Returns this host's configuration file, if there is one.
    public Optional<AgentConf> agentConf() {
        if (!agentConfLoaded) {
            agentConfLoaded = true;
            agentConf = findAgentConf();
            agentConf.ifPresent(conf -> detail("configuration file: " + conf.file()));
        }
        return agentConf;
    }

    private Optional<AgentConf> findAgentConf() {
        if (options.configFile != null) {
            return Optional.of(AgentConf.read(options.configFile));
        }
        Path workingDirectory = process.directory();
        // Skip default files that this user cannot read, because they were not requested explicitly.
        return List.of(
                        workingDirectory.resolve("agent.conf"),
                        Path.of("/etc/pgbaton/agent.conf"),
                        workingDirectory.resolve("repmgr.conf"),
                        Path.of("/etc/repmgr.conf"))
                .stream()
                .filter(Files::isReadable)
                .findFirst()
                .map(AgentConf::read);
    }
}
