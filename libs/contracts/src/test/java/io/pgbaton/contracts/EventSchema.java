package io.pgbaton.contracts;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonSchemaModule;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Generates the JSON Schema of an event and checks schemas for backward compatibility.
final class EventSchema {

    private static final ObjectMapper MAPPER = JsonCodec.mapper();

    private EventSchema() {}

    static JsonNode generated() {
        SchemaGeneratorConfigBuilder builder = new SchemaGeneratorConfigBuilder(
                        SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
                .with(new JacksonSchemaModule())
                .with(
                        Option.INLINE_ALL_SCHEMAS,
                        Option.EXTRA_OPEN_API_FORMAT_VALUES,
                        Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES);
        builder.forFields().withRequiredCheck(EventSchema::isAlwaysWritten);
        builder.forTypesInGeneral().withCustomDefinitionProvider(EventSchema::asItsValue);
        try {
            // The generator uses Jackson 3, so its result is passed as text.
            return MAPPER.readTree(new SchemaGenerator(builder.build())
                    .generateSchema(ClusterEvent.class)
                    .toString());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The codec omits nulls and empty maps.
    private static boolean isAlwaysWritten(FieldScope field) {
        Class<?> type = field.getRawMember().getType();
        return !field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class)
                && !Map.class.isAssignableFrom(type);
    }

    /// Describes a `@JsonValue` type by its value: a node ID is a number and a cluster ID is a string.
    private static @Nullable CustomDefinition asItsValue(ResolvedType type, SchemaGenerationContext context) {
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

    /// Returns one line for each change in `current` that would break a consumer of the `released` schema.
    static List<String> problems(String location, JsonNode released, JsonNode current) {
        List<String> problems = new ArrayList<>();
        if (!released.path("type").equals(current.path("type"))) {
            problems.add(location + " was " + released.path("type") + " and is " + current.path("type"));
        }
        Set<String> required = new HashSet<>();
        current.path("required").forEach(name -> required.add(name.asText()));
        released.path("required").forEach(name -> {
            if (!required.contains(name.asText())) {
                problems.add(location + "." + name.asText() + " was required and is now optional");
            }
        });
        released.path("properties").properties().forEach(property -> {
            JsonNode now = current.path("properties").path(property.getKey());
            String path = location + "." + property.getKey();
            problems.addAll(
                    now.isMissingNode() ? List.of(path + " was removed") : problems(path, property.getValue(), now));
        });
        return problems;
    }
}
