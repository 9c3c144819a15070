package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.NodeTags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Operator instructions that apply until they are reverted.
///
/// `unregistered` nodes are not members, even if their agents report. `resting` nodes were stopped and stay
/// stopped. `courses` set the upstream of standbys and `labels` the cluster's labels; both override the nodes'
/// configuration.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StandingOrders(
        List<NodeId> unregistered,
        List<NodeId> resting,
        List<Course> courses,
        @Nullable Planned planned,
        Map<String, String> labels,
        List<Tagged> tagged) {

    public static final StandingOrders NONE = new StandingOrders(List.of(), List.of(), List.of(), null, Map.of());

    @JsonCreator
    public StandingOrders {
        unregistered = unregistered == null ? List.of() : List.copyOf(unregistered);
        resting = resting == null ? List.of() : List.copyOf(resting);
        courses = courses == null ? List.of() : List.copyOf(courses);
        labels = labels == null ? Map.of() : Labels.of(labels);
        tagged = tagged == null ? List.of() : List.copyOf(tagged);
    }

    public StandingOrders(
            List<NodeId> unregistered,
            List<NodeId> resting,
            List<Course> courses,
            @Nullable Planned planned,
            Map<String, String> labels) {
        this(unregistered, resting, courses, planned, labels, List.of());
    }

    /// The tags that commands have set on `node`. They override its configured tags.
    public record Tagged(NodeId node, Map<String, String> tags) {
        public Tagged {
            tags = NodeTags.of(tags);
        }
    }

    /// `node` streams from `upstream`, or from the current primary if that is null.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Course(NodeId node, @Nullable NodeId upstream) {}

    /// A switchover scheduled for `at`, by the failover service's wall clock.
    public record Planned(RequestId request, String by, Instant at, Request.Switchover wish) {}

    public Optional<Planned> plannedSwitchover() {
        return Optional.ofNullable(planned);
    }

    public Optional<Course> courseOf(NodeId node) {
        return courses.stream().filter(course -> course.node().equals(node)).findFirst();
    }

    public StandingOrders unregister(NodeId node) {
        return new StandingOrders(
                with(unregistered, node),
                without(resting, node),
                coursesWithout(node),
                planned,
                labels,
                taggedWithout(node));
    }

    public StandingOrders register(NodeId node) {
        return new StandingOrders(without(unregistered, node), resting, courses, planned, labels, tagged);
    }

    public StandingOrders stop(NodeId node) {
        return new StandingOrders(unregistered, with(resting, node), courses, planned, labels, tagged);
    }

    public StandingOrders start(NodeId node) {
        return new StandingOrders(unregistered, without(resting, node), courses, planned, labels, tagged);
    }

    public StandingOrders with(Course course) {
        return new StandingOrders(
                unregistered, resting, with(coursesWithout(course.node()), course), planned, labels, tagged);
    }

    public StandingOrders with(@Nullable Planned switchover) {
        return new StandingOrders(unregistered, resting, courses, switchover, labels, tagged);
    }

    public StandingOrders label(Map<String, String> newLabels) {
        return new StandingOrders(unregistered, resting, courses, planned, newLabels, tagged);
    }

    public Map<String, String> tagsOf(NodeId node) {
        return tagged.stream()
                .filter(each -> each.node().equals(node))
                .findFirst()
                .map(Tagged::tags)
                .orElse(Map.of());
    }

    public StandingOrders tag(NodeId node, Map<String, String> tags) {
        return new StandingOrders(
                unregistered,
                resting,
                courses,
                planned,
                labels,
                tags.isEmpty() ? taggedWithout(node) : with(taggedWithout(node), new Tagged(node, tags)));
    }

    private List<Tagged> taggedWithout(NodeId node) {
        return tagged.stream().filter(each -> !each.node().equals(node)).toList();
    }

    private List<Course> coursesWithout(NodeId node) {
        return courses.stream().filter(course -> !course.node().equals(node)).toList();
    }

    private static <T> List<T> with(List<T> list, T element) {
        List<T> result = new ArrayList<>(without(list, element));
        result.add(element);
        return result;
    }

    private static <T> List<T> without(List<T> list, T element) {
        return list.stream().filter(other -> !other.equals(element)).toList();
    }
}
