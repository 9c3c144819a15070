package io.pgbaton.agent;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.config.Logs;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.migration.RepmgrdCheck;
import io.pgbaton.agent.migration.SurveyCommand;
import io.pgbaton.agent.patroni.PatroniProcess;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.agent.warmup.StartupWarmUp;
import io.pgbaton.agent.witness.Witness;
import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.renewal.CredentialsRenewal;
import io.pgbaton.kafka.KafkaConnectionCheck;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.PlaintextPortCheck;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.acl.AclOperation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point of `pgbaton-agent -f FILE`.
public final class Main {

    private static final String USAGE = """
            pgbaton-agent -f FILE    Run the agent for one PostgreSQL server until it is stopped
                --check-config       Validate FILE and the agent's access to Kafka, then exit
                --check-start        Check for repmgrd and Patroni before the first start, then exit
                --take-over          Prepare, then wait for the running agent to stop (used by the guard)
                --survey             Read FILE as a repmgr.conf, print the facts for `pgbaton adopt` as JSON, then exit
                --version            Print the version
                --help               Print this help
            """;

    private static final String TAKE_OVER = "--take-over";

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments)));
    }

    private static int run(List<String> arguments) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(USAGE);
            return 0;
        }
        if (arguments.contains("--version")) {
            System.out.println("pgbaton-agent " + BuildVersion.text());
            return 0;
        }
        int file = arguments.indexOf("-f");
        if (file < 0 || file + 1 >= arguments.size()) {
            System.err.print(USAGE);
            return 2;
        }
        try {
            return runWith(Path.of(arguments.get(file + 1)), arguments);
        } catch (AgentConfigException | StateFileException e) {
            String prefix = arguments.contains(TAKE_OVER) ? "Failed to reload: " : "";
            System.err.println("pgbaton-agent: " + prefix + e.getMessage());
            return 1;
        }
    }

    private static int runWith(Path file, List<String> arguments) {
        if (arguments.contains("--survey")) {
            return SurveyCommand.run(file, arguments);
        }
        StartupWarmUp.start();
        AgentConfig.Loaded loaded = AgentFile.load(file);
        if (arguments.contains("--check-config")) {
            loaded.warnings().forEach(warning -> System.err.println("warning: " + warning));
            checkKafka(loaded.config().network().kafka());
            System.out.println(file + " is valid");
            return 0;
        }
        if (System.getProperty("user.name", "").equals("root")) {
            throw new AgentConfigException(
                    "cannot run as root, because PostgreSQL cannot: run the agent as the user that owns "
                            + loaded.config().server().dataDirectory());
        }
        Logs.configure(loaded.config().local().logging());
        RepmgrdCheck.requireNotRunning(loaded.config());
        if (new NodeStateFile(loaded.config().local().stateDirectory()).read().equals(NodeState.NEW)) {
            PatroniProcess.requirePausedOrStopped(loaded.config().server().dataDirectory());
        }
        if (arguments.contains("--check-start")) {
            return 0;
        }
        Logger log = LoggerFactory.getLogger(Main.class);
        loaded.warnings().forEach(log::warn);
        return runUntilStopped(loaded.config(), arguments.contains(TAKE_OVER), log);
    }

    /// Returns the ACLs that `docs/installation/kafka.md` grants to an agent.
    private static Map<String, Set<AclOperation>> requiredAcls() {
        Set<AclOperation> write = Set.of(AclOperation.WRITE);
        return Map.of(
                Topic.DECISIONS.topicName(), Set.of(AclOperation.READ, AclOperation.WRITE),
                Topic.HEARTBEATS.topicName(), write,
                Topic.EVENTS.topicName(), write,
                Topic.REQUESTS.topicName(), write);
    }

    /// Skips the check for a local broker without authentication, which may be started later. Any other broker
    /// might reject this agent.
    private static void checkKafka(KafkaEndpoint kafka) {
        if (kafka.isLoopback()
                && kafka.security().equals(KafkaSecurity.NONE)
                && PlaintextPortCheck.problem(kafka, "kafka.").isEmpty()) {
            return;
        }
        Logs.silenceKafka();
        try {
            new KafkaConnectionCheck(kafka, "kafka.").problem(requiredAcls()).ifPresent(problem -> {
                throw new AgentConfigException(problem);
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int runUntilStopped(AgentConfig config, boolean takesOver, Logger log) {
        config.local().credentials().map(CredentialsRenewal::new).ifPresent(CredentialsRenewal::start);
        CountDownLatch failed = new CountDownLatch(1);
        StateFileException[] problem = new StateFileException[1];
        if (config.node().witness()) {
            Witness witness = new Witness(config, Clock.systemUTC());
            Runtime.getRuntime().addShutdownHook(new Thread(witness::close, "shutdown"));
            witness.start();
        } else {
            PreparedAgent prepared = PreparedAgent.of(config);
            StateDirectory state = takesOver
                    ? new AgentHandover(prepared).takeOver()
                    : StateDirectory.acquire(
                            config.local().stateDirectory(),
                            "node " + config.node().id());
            Agent agent = new Agent(prepared, state, Clock.systemUTC());
            Runtime.getRuntime().addShutdownHook(new Thread(agent::close, "shutdown"));
            agent.start(found -> {
                problem[0] = found;
                failed.countDown();
            });
        }
        log.info(
                "Started agent {} for node {} ({}) in cluster {}",
                BuildVersion.text(),
                config.node().id(),
                config.node().name(),
                config.node().cluster());
        try {
            failed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
        log.error("{}", problem[0].getMessage());
        return 1;
    }
}
