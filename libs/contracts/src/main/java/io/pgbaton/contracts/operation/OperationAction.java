package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeId;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.text.PrintableText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The change that an operation makes to each cluster.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = OperationAction.Unsupported.class)
@JsonSubTypes({
    @JsonSubTypes.Type(value = OperationAction.Configure.class, name = "configure"),
    @JsonSubTypes.Type(value = OperationAction.Rollback.class, name = "rollback"),
    @JsonSubTypes.Type(value = OperationAction.Restart.class, name = "restart", names = "restart-2"),
    @JsonSubTypes.Type(value = OperationAction.Evacuate.class, name = "evacuate"),
    @JsonSubTypes.Type(value = OperationAction.Restore.class, name = "restore"),
    @JsonSubTypes.Type(value = OperationAction.DefineSite.class, name = "define-site"),
    @JsonSubTypes.Type(value = OperationAction.SwitchSite.class, name = "switch-site"),
    @JsonSubTypes.Type(
            value = OperationAction.SetPolicy.class,
            name = "set-policy",
            names = {"set-policy-2", "set-policy-3"}),
    @JsonSubTypes.Type(value = OperationAction.SetAccess.class, name = "set-hba"),
    @JsonSubTypes.Type(value = OperationAction.RollbackAccess.class, name = "rollback-hba"),
    @JsonSubTypes.Type(value = OperationAction.RotatePasswords.class, name = "rotate-passwords"),
    @JsonSubTypes.Type(value = OperationAction.Drill.class, name = "drill"),
    @JsonSubTypes.Type(value = OperationAction.Unsupported.class, name = "unsupported"),
})
public sealed interface OperationAction {

    /// Sets and removes PostgreSQL parameters. With `replace`, all other managed parameters are removed too.
    record Configure(
            Map<String, String> set,
            List<String> unset,
            @Nullable Boolean replace) implements OperationAction {

        public Configure {
            set = ParameterSyntax.settings(set == null ? Map.of() : set);
            unset = ParameterSyntax.names(unset == null ? List.of() : unset);
            if (set.isEmpty() && unset.isEmpty()) {
                throw new IllegalArgumentException("no parameter was specified");
            }
            if (unset.stream().anyMatch(set::containsKey)) {
                throw new IllegalArgumentException("a parameter cannot be both set and removed");
            }
        }
    }

    /// Returns to the parameters of `revision`, or undoes the change of `operation`. Without either, it undoes the
    /// latest change.
    record Rollback(@Nullable Long revision, @Nullable RequestId operation) implements OperationAction {

        public Rollback {
            if (revision != null && operation != null) {
                throw new IllegalArgumentException("specify a revision or an operation, not both");
            }
        }
    }

    /// Restarts all servers, unless an option selects some. `pending` selects those with a setting that needs a
    /// restart, and `outdated` those whose programs or libraries were replaced.
    record Restart(@Nullable Boolean pending, @Nullable Boolean outdated) implements OperationAction {

        @JsonCreator
        public Restart {
            outdated = Boolean.TRUE.equals(outdated) ? outdated : null;
        }

        public Restart(@Nullable Boolean pending) {
            this(pending, null);
        }

        public boolean selectsPending() {
            return Boolean.TRUE.equals(pending);
        }

        public boolean selectsOutdated() {
            return outdated != null;
        }

        /// A reader that knows `restart` but not `outdated` would restart all servers.
        @JsonProperty
        @JsonTypeId
        String type() {
            return selectsOutdated() ? "restart-2" : "restart";
        }
    }

    /// Excludes the nodes at `place` from elections, and moves the primary away from there.
    record Evacuate(Place place) implements OperationAction {}

    /// Ends the evacuation of `place`, or all evacuations if that is null.
    record Restore(@Nullable Place place) implements OperationAction {}

    /// Makes the nodes in `locations` a standby site. An empty list joins both sites again.
    record DefineSite(List<String> locations) implements OperationAction {

        public DefineSite {
            locations = locations == null ? List.of() : List.copyOf(new TreeSet<>(locations));
            locations.forEach(location -> Place.requireName("location", location));
            if (locations.size() > 16) {
                throw new IllegalArgumentException("a site can have at most 16 locations");
            }
        }
    }

    /// Switches over to the site that includes `location`.
    record SwitchSite(String location) implements OperationAction {

        public SwitchSite {
            Place.requireName("location", location);
        }
    }

    /// Overrides settings of the failover policy, and returns those in `unset` to their defaults.
    record SetPolicy(Map<String, String> set, List<String> unset) implements OperationAction {
        public SetPolicy {
            Map<String, String> values = new TreeMap<>();
            Objects.requireNonNullElse(set, Map.<String, String>of()).forEach((name, value) -> {
                PolicySetting setting = PolicySetting.named(name);
                if (values.put(setting.word(), setting.canonical(String.valueOf(value))) != null) {
                    throw new IllegalArgumentException(setting.word() + " is specified twice");
                }
            });
            set = Collections.unmodifiableMap(values);
            unset = unset == null
                    ? List.of()
                    : unset.stream()
                            .map(name ->
                                    PolicySetting.named(String.valueOf(name)).word())
                            .distinct()
                            .toList();
            if (set.isEmpty() && unset.isEmpty()) {
                throw new IllegalArgumentException("no policy setting was specified");
            }
            if (unset.stream().anyMatch(set::containsKey)) {
                throw new IllegalArgumentException("a policy setting cannot be both set and reset");
            }
        }

        /// A reader that knows `set-policy` but not one of the settings would discard every view that contains the
        /// operation. It reads an unknown type as [Unsupported], and keeps the view.
        @JsonProperty
        @JsonTypeId
        String type() {
            if (names(PolicySetting.MAINTENANCE_WINDOW)) {
                return "set-policy-3";
            }
            return names(PolicySetting.SYNCHRONOUS_MINIMUM) ? "set-policy-2" : "set-policy";
        }

        private boolean names(PolicySetting setting) {
            return set.containsKey(setting.word()) || unset.contains(setting.word());
        }
    }

    /// Replaces the managed rules of `pg_hba.conf` and `pg_ident.conf`. Null leaves a file's rules unchanged.
    record SetAccess(@Nullable List<String> hba, @Nullable List<String> ident) implements OperationAction {
        public SetAccess {
            if (hba == null && ident == null) {
                throw new IllegalArgumentException("no rules were specified");
            }
            hba = hba == null ? null : AccessSyntax.managed("pg_hba.conf", hba);
            ident = ident == null ? null : AccessSyntax.managed("pg_ident.conf", ident);
        }
    }

    /// Returns to the rules of `revision`, or to the previous ones. With `operation`, it applies only to the clusters
    /// whose latest revision that operation made.
    record RollbackAccess(@Nullable Long revision, @Nullable RequestId operation) implements OperationAction {
        public RollbackAccess {
            if (revision != null && operation != null) {
                throw new IllegalArgumentException("specify a revision or an operation, not both");
            }
        }
    }

    /// Gives the agents' database roles a new password.
    record RotatePasswords() implements OperationAction {}

    /// Switches over, runs `drill_check_command` on the new primary, and switches back.
    record Drill() implements OperationAction {}

    /// An action of a newer version, which must not make a view unreadable.
    record Unsupported() implements OperationAction {}

    default boolean changesParameters() {
        return this instanceof Configure || this instanceof Rollback;
    }

    default boolean changesAccess() {
        return this instanceof SetAccess || this instanceof RollbackAccess;
    }

    /// Whether every running agent validates the action before any cluster is changed.
    default boolean needsValidation() {
        return changesParameters() || changesAccess() || this instanceof RotatePasswords;
    }

    /// Returns a short description. It omits parameter values, because events and the audit log include it.
    default String describe() {
        return switch (this) {
            case Configure change ->
                "change "
                        + PrintableText.shortened(
                                Stream.concat(change.set().keySet().stream(), change.unset().stream())
                                        .collect(Collectors.joining(", ")),
                                200);
            case Rollback _ -> "roll back parameters";
            case Restart restart
            when restart.selectsOutdated() ->
                restart.selectsPending() ? "restart where outdated or pending" : "restart where outdated";
            case Restart restart -> restart.selectsPending() ? "restart where pending" : "restart";
            case Evacuate evacuate -> "evacuate " + evacuate.place();
            case Restore restore -> "restore " + Objects.toString(restore.place(), "all evacuated nodes");
            case DefineSite site ->
                site.locations().isEmpty()
                        ? "remove the standby site"
                        : "set the standby site to " + String.join(", ", site.locations());
            case SwitchSite site -> "switch to the site of " + site.location();
            case SetPolicy change ->
                "set the policy "
                        + Stream.concat(
                                        change.set().entrySet().stream().map(Object::toString),
                                        change.unset().stream().map(name -> name + "=default"))
                                .collect(Collectors.joining(", "));
            case SetAccess _ -> "change client access";
            case RollbackAccess _ -> "roll back client access";
            case RotatePasswords _ -> "rotate the agents' passwords";
            case Drill _ -> "drill";
            case Unsupported _ -> "unsupported action";
        };
    }
}
