package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.live.ClusterSummary;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterSearchTest {

    private static final List<ClusterSummary> FLEET = List.of(
            summary("billing", Health.OK, 90, 0, "dc1"),
            summary("ledger", Health.DOWN, 0, 3_000_000, "dc2"),
            summary("orders", Health.DEGRADED, 60, 9_000_000, "dc1"),
            summary("search", Health.OK, 90, 3_000_000, "dc2"));

    /// A negative `lag` is unknown.
    private static ClusterSummary summary(String name, Health health, int score, long lag, String location) {
        return new ClusterSummary(
                new ClusterId(name),
                health,
                score,
                Math.max(lag, 0),
                lag < 0,
                3,
                "pg-" + name,
                List.of(location),
                Map.of("team", name.equals("search") ? "web" : "Money"),
                "",
                new ClusterStatus.Outlook(true, List.of(), null),
                List.of(),
                List.of());
    }

    private static ClusterSearch by(ClusterSearch.Order order) {
        return new ClusterSearch("", Map.of(), Optional.empty(), Set.of(), order);
    }

    private static List<String> names(List<ClusterSummary> found) {
        return found.stream().map(summary -> summary.cluster().name()).toList();
    }

    @Test
    void sortsWorstClustersFirst() {
        assertThat(names(by(ClusterSearch.Order.NAME).find(FLEET.stream(), Optional.empty(), 9)))
                .containsExactly("billing", "ledger", "orders", "search");
        assertThat(names(by(ClusterSearch.Order.LAG).find(FLEET.stream(), Optional.empty(), 9)))
                .containsExactly("orders", "ledger", "search", "billing");
        assertThat(names(by(ClusterSearch.Order.SCORE).find(FLEET.stream(), Optional.empty(), 9)))
                .containsExactly("ledger", "orders", "billing", "search");
    }

    @Test
    void unknownLagSortsFirstAndHasCursor() {
        ClusterSearch search = by(ClusterSearch.Order.LAG);
        ClusterSummary unknown = summary("stock", Health.DEGRADED, 0, -1, "dc1");
        ClusterSearch.Cursor cursor = search.cursorOf(unknown);

        assertThat(search.find(Stream.concat(FLEET.stream(), Stream.of(unknown)), Optional.empty(), 1))
                .containsExactly(unknown);
        assertThat(ClusterSearch.Cursor.parse(cursor.cursor())).contains(cursor);
    }

    @Test
    void combinesAllFilters() {
        assertThat(names(new ClusterSearch(
                                "team=mon",
                                Map.of(),
                                Optional.of("dc1"),
                                Set.of(Health.OK, Health.DOWN),
                                ClusterSearch.Order.NAME)
                        .find(FLEET.stream(), Optional.empty(), 9)))
                .containsExactly("billing");
        assertThat(names(new ClusterSearch(
                                "pg-s", Map.of("team", "web"), Optional.empty(), Set.of(), ClusterSearch.Order.NAME)
                        .find(FLEET.stream(), Optional.empty(), 9)))
                .containsExactly("search");
    }

    @Test
    void paginatesEverySortOrderWithoutGapsOrDuplicates() {
        for (ClusterSearch.Order order : ClusterSearch.Order.values()) {
            ClusterSearch search = by(order);
            List<ClusterSummary> all = new ArrayList<>();
            Optional<ClusterSearch.Cursor> after = Optional.empty();
            for (List<ClusterSummary> page = search.find(FLEET.stream(), after, 1);
                    !page.isEmpty();
                    page = search.find(FLEET.stream(), after, 1)) {
                all.addAll(page);
                after = ClusterSearch.Cursor.parse(
                        search.cursorOf(page.getLast()).cursor());
            }
            assertThat(all).as("%s", order).isEqualTo(search.find(FLEET.stream(), Optional.empty(), 9));
        }
    }

    @Test
    void etagChangesWhenPageGainsNextLink() {
        JsonResponse page = JsonResponse.of(FLEET);
        Optional<String> next = Optional.of("</api/v1/clusters?after=0.search>; rel=\"next\"");
        String last = page.to(ifNoneMatch(null)).getHeaderString(HttpHeaders.ETAG);

        assertThat(page.to(ifNoneMatch(last)).getStatus()).isEqualTo(304);
        Response longer = page.to(ifNoneMatch(last), next);
        assertThat(longer.getStatus()).isEqualTo(200);
        assertThat(longer.getHeaderString(HttpHeaders.LINK)).isEqualTo(next.get());
        assertThat(page.to(ifNoneMatch(longer.getHeaderString(HttpHeaders.ETAG)), next)
                        .getStatus())
                .isEqualTo(304);
    }

    /// Returns request headers with the client's cached ETag.
    private static HttpHeaders ifNoneMatch(@Nullable String tag) {
        return (HttpHeaders) Proxy.newProxyInstance(
                HttpHeaders.class.getClassLoader(),
                new Class<?>[] {HttpHeaders.class},
                (_, _, arguments) -> HttpHeaders.IF_NONE_MATCH.equals(arguments[0]) ? tag : null);
    }

    @Test
    void rejectsMalformedCursors() {
        assertThat(List.of("", "orders", "1.Orders", "x.orders", "99999999999999999999.orders"))
                .allMatch(cursor -> ClusterSearch.Cursor.parse(cursor).isEmpty());
    }
}
