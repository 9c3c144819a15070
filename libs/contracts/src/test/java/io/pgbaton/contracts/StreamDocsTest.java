package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `-Dpgbaton.docs.write=true` regenerates the files.
class StreamDocsTest {

    private static final Path RELEASED = Path.of("src", "test", "resources", "released");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            registry -> registry.schemaLoader(
                    loader -> loader.fetchRemoteResources().allow(iri -> "file".equals(iri.getScheme()))));

    @Test
    void generatedFilesAreUpToDate() throws IOException {
        for (Map.Entry<String, String> file : StreamDocs.files().entrySet()) {
            Path path = StreamDocs.DIRECTORY.resolve(file.getKey());
            if (Boolean.getBoolean("pgbaton.docs.write")) {
                Files.writeString(path, file.getValue());
            }
            assertThat(path).hasContent(file.getValue().stripTrailing());
        }
    }

    @Test
    void documentIsValidAsyncApi() throws IOException {
        try (InputStream asyncApi = getClass().getResourceAsStream("/asyncapi/3.0.0.json")) {
            Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(asyncApi);

            assertThat(schema.validate(
                            Files.readString(StreamDocs.DIRECTORY.resolve("asyncapi.json")), InputFormat.JSON))
                    .isEmpty();
        }
    }

    private static JsonNode read(Path file) throws IOException {
        return JsonCodec.mapper().readTree(Files.readString(file));
    }

    private static ClusterEvent event(EventKind kind) {
        ClusterEvent sample = Samples.events().findFirst().orElseThrow();
        return new ClusterEvent(
                sample.id(),
                sample.at(),
                sample.cluster(),
                new ClusterEvent.Subject(kind.wireName(), null, Samples.TERM, null),
                new ClusterEvent.Outcome(true, kind.severity(), kind.meaning(), Map.of()));
    }

    private static List<String> problems(Path schema, ClusterEvent event) {
        return SCHEMAS
                .getSchema(SchemaLocation.of(
                        schema.toAbsolutePath().normalize().toUri().toString()))
                .validate(new String(JsonCodec.write(event), StandardCharsets.UTF_8), InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void eventMatchesOnlyItsOwnSchema(EventKind kind) {
        Path schema = StreamDocs.DIRECTORY.resolve(StreamDocs.schemaOf(kind));

        assertThat(problems(schema, event(kind))).isEmpty();
        assertThat(problems(schema, Samples.events().toList().getLast())).isNotEmpty();
    }

    /// Consumers written against the schemas of an earlier release must keep working.
    @Test
    void isCompatibleWithReleasedSchemas() throws IOException {
        try (Stream<Path> releases = Files.list(RELEASED)) {
            List<Path> all = releases.toList();
            assertThat(all).isNotEmpty();
            for (Path release : all) {
                assertThat(EventSchema.problems(
                                "event",
                                read(release.resolve("event.json")),
                                read(StreamDocs.DIRECTORY.resolve("events/event.json"))))
                        .as(release.toString())
                        .isEmpty();
                assertThat(Files.readAllLines(release.resolve("kinds")))
                        .allSatisfy(kind -> assertThat(EventKind.named(kind))
                                .as("%s, which %s has", kind, release)
                                .isPresent());
                assertThat(facts())
                        .as("the data keys of release %s", release)
                        .containsAll(Files.readAllLines(release.resolve("facts")));
            }
        }
    }

    private static List<String> facts() {
        return Stream.of(EventKind.values())
                .flatMap(kind -> EventFact.of(kind).stream().map(fact -> kind.wireName() + " " + fact.wireName()))
                .toList();
    }

    /// Verifies that the compatibility check itself can fail.
    @Test
    void detectsIncompatibleChanges() throws IOException {
        JsonNode released = read(StreamDocs.DIRECTORY.resolve("events/event.json"));
        ObjectNode current = released.deepCopy();
        ((ObjectNode) current.get("properties")).remove("cluster");
        ((ObjectNode) current.at("/properties/id")).put("type", "integer");
        ((ObjectNode) current.at("/properties/subject")).remove("required");

        assertThat(EventSchema.problems("event", released, current))
                .contains(
                        "event.cluster was removed",
                        "event.id was \"string\" and is \"integer\"",
                        "event.subject.kind was required and is now optional");
        assertThat(EventSchema.problems("event", current, released))
                .containsOnlyOnce("event.id was \"integer\" and is \"string\"");
    }
}
