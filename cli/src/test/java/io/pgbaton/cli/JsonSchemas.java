package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonSchemaModule;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Generates the schemas in `docs/json` from the output records, and validates command output against them.
final class JsonSchemas {

    static final Path DIRECTORY = Path.of("..", "docs", "json");

    private static final ObjectMapper MAPPER = JsonCodec.mapper();
    private static final SchemaGenerator GENERATOR = generator();
    private static final Map<JsonKind, Schema> STRICT = new ConcurrentHashMap<>();

    private JsonSchemas() {}

    /// Returns the content of the schema file.
    static String of(JsonKind kind) {
        // The schema libraries use Jackson 3, so JSON passes to and from them as text.
        ObjectNode schema = (ObjectNode) read(String.valueOf(
                kind.isList()
                        ? GENERATOR.generateSchema(List.class, kind.type())
                        : GENERATOR.generateSchema(kind.type())));
        // The generator lists only the first type name of a record.
        for (JsonNode type : schema.findParents("const")) {
            if (type instanceof ObjectNode names && names.path("const").asText().equals("set-policy")) {
                names.removeAll().putArray("enum").add("set-policy").add("set-policy-2");
            }
        }
        ObjectNode titled = schema.objectNode();
        titled.set("$schema", schema.get("$schema"));
        titled.put("title", kind.title());
        titled.setAll(schema);
        return pretty(titled);
    }

    /// Fails if `output` violates the command's schema or has a property that the schema does not declare.
    static void check(List<String> arguments, String output) {
        JsonNode json = read(output);
        JsonKind kind = JsonKind.of(arguments, json.isArray())
                .orElseThrow(() -> new AssertionError(String.join(" ", arguments) + " has no schema: " + output));
        assertThat(STRICT.computeIfAbsent(kind, JsonSchemas::strict).validate(output, InputFormat.JSON))
                .as(String.join(" ", arguments) + " against " + kind.fileName() + ": " + output)
                .isEmpty();
    }

    private static Schema strict(JsonKind kind) {
        try {
            JsonNode schema = read(Files.readString(DIRECTORY.resolve(kind.fileName())));
            forbidUnknownProperties(schema);
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(schema.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Published schemas allow unknown properties. Tests forbid them, to detect an outdated schema.
    private static void forbidUnknownProperties(JsonNode node) {
        if (node instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
            object.put("unevaluatedProperties", false);
        }
        node.forEach(JsonSchemas::forbidUnknownProperties);
    }

    private static SchemaGenerator generator() {
        SchemaGeneratorConfigBuilder builder = new SchemaGeneratorConfigBuilder(
                        SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(new JacksonSchemaModule())
                .with(
                        Option.DEFINITIONS_FOR_ALL_OBJECTS,
                        Option.EXTRA_OPEN_API_FORMAT_VALUES,
                        Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES);
        builder.forFields().withRequiredCheck(JsonSchemas::isAlwaysWritten);
        builder.forTypesInGeneral().withCustomDefinitionProvider(JsonSchemas::jsonValueDefinition);
        return new SchemaGenerator(builder.build());
    }

    /// Mirrors [JsonCodec], which omits nulls, and omits empty values if the record is annotated accordingly.
    private static boolean isAlwaysWritten(FieldScope field) {
        // Match the annotation by name, because the CLI does not depend on its library.
        boolean omitsEmpty = Arrays.stream(
                        field.getRawMember().getDeclaringClass().getAnnotations())
                .anyMatch(annotation -> annotation.toString().contains("NON_EMPTY"));
        Class<?> type = field.getRawMember().getType();
        boolean mayBeEmpty = type == String.class
                || type == Optional.class
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
        return !field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class)
                && !(omitsEmpty && mayBeEmpty);
    }

    /// Describes a `@JsonValue` type by its value: `NodeId` as a number, and `Lsn` as a string.
    private static @Nullable CustomDefinition jsonValueDefinition(ResolvedType type, SchemaGenerationContext context) {
        AnnotatedMember value = MAPPER.getSerializationConfig()
                .introspect(MAPPER.constructType(type.getErasedType()))
                .findJsonValueAccessor();
        return value == null
                ? null
                : new CustomDefinition(
                        context.createDefinition(context.getTypeContext().resolve(value.getRawType())),
                        CustomDefinition.DefinitionType.INLINE,
                        CustomDefinition.AttributeInclusion.NO);
    }

    private static JsonNode read(String json) {
        try {
            return JsonCodec.mapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }

    private static String pretty(JsonNode schema) {
        try {
            return JsonCodec.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(schema) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
